// Only type-checked: programs that compiled against the declarations of a release must keep compiling.
import type { Action, Cluster, Expectation, PropertyResult, Scenario } from "ringside-player";

// cf92021 and 136ced30: keys and values are strings.
export function replay(cluster: Cluster, scenario: Scenario) {
  for (const [key, value] of Object.entries(scenario.data ?? {})) cluster.put(key, value);
  for (const step of scenario.step ?? []) {
    if (step.put) cluster.put(step.put.key, step.put.value);
    if (step.get) cluster.get(step.get.key);
    if (step.delete) cluster.delete(step.delete.key);
  }
}

export const shout = (action: Action) => action.put?.value.toUpperCase();

export function expectedValues(expectation: Expectation): string[] {
  if ("key" in expectation) return [expectation.key, ...expectation.values];
  return "op" in expectation ? (expectation.values ?? []) : [];
}

export const unchecked: PropertyResult = { claim: "fresh-reads", verdict: "not-applicable", owed: false, witness: [], why: "" };

// 4657587a: they may also be numbers.
export const numbered: Scenario = {
  data: { stock: 7 },
  step: [{ put: { key: 1, value: 8 } }],
  expect: [{ key: 1, node: "A", values: [8] }],
};
