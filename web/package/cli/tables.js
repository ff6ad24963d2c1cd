// The cells of the tables of reStructuredText.

import { firstLine, linesOf, textOf } from "./blocks.js";

/** @import { Block } from "./blocks.js" */
/** @typedef {{ top: number, bottom: number, left: number, right: number }} Area Its last row and column are before `bottom` and `right`. */

const GRID_BORDER = /^\+-[-+]*-\+\s*$/;
const SIMPLE_BORDER = /^=+( +=+)+\s*$/;
const LAST_MARK = "\u0345";
/** A character that takes two columns. */
const WIDE = /[\p{Script=Han}\p{Script=Hangul}\p{Emoji_Presentation}\u3000-\u30ff\uff01-\uff60]/u;

/**
 * The table that begins in a line, if any: its cells, and the index of the line after it.
 *
 * @param {Block} body
 * @param {number} start
 */
export function tableAt(body, start) {
  const isGrid = GRID_BORDER.test(body.lines[start].text);
  if (!isGrid && !SIMPLE_BORDER.test(body.lines[start].text)) return undefined;
  const end = isGrid
    ? firstLine(body, start, (text) => !/^[+|]/.test(text))
    : firstLine(body, start + 1, (text, index) => SIMPLE_BORDER.test(text) && !body.lines[index + 1]?.text.trim()) + 1;
  if (end > body.lines.length) return undefined;

  const table = linesOf(body, start, end);
  const grid = table.lines.map(({ text }) => columnsOf(text));
  const cells = (isGrid ? gridAreas(grid) : simpleAreas(grid)).map(({ top, bottom, left, right }) => ({
    line: table.line + top,
    lines: grid.slice(top, bottom).map((row, index) => ({
      text: row.slice(left, right).join("").trimEnd(),
      indent: table.lines[top + index].indent + row.slice(0, left).join("").length,
    })),
  }));
  return { cells, end };
}

/**
 * The quoted cells of a `csv-table`. Only these can have several lines.
 *
 * @param {Block} table
 * @returns {Block[]}
 */
export function csvCells(table) {
  const source = textOf(table);
  const cells = [...source.matchAll(/"((?:[^"]|"")*)"/g)].filter(([, content]) => content.includes("\n"));
  return cells.map((cell) => {
    const top = source.slice(0, cell.index).split("\n").length - 1;
    const texts = cell[1].replaceAll('""', '"').split("\n");
    return { line: table.line + top, lines: texts.map((text, index) => ({ text, indent: table.lines[top + index].indent })) };
  });
}

/**
 * Whether docutils gives a character no column, as it does if its canonical combining class is not 0. JavaScript exposes that class only
 * through normalisation, which sorts such a mark before the one of the highest class.
 *
 * @param {string} letter
 */
const isCombining = (letter) => letter === LAST_MARK || !(LAST_MARK + letter).normalize("NFD").startsWith(LAST_MARK);

/**
 * What a line has in each column, as docutils counts them.
 *
 * @param {string} text
 */
function columnsOf(text) {
  /** @type {string[]} */
  const columns = [];
  for (const letter of text) {
    if (columns.length > 0 && isCombining(letter)) columns[columns.length - 1] += letter;
    else columns.push(letter);
    if (WIDE.test(letter)) columns.push("");
  }
  return columns;
}

/**
 * The cells of a table whose borders are drawn with `+`, `-` and `|`. A cell may span rows and columns.
 *
 * @param {string[][]} grid
 */
function gridAreas(grid) {
  /** @type {(row: number, column: number) => boolean} */
  const goesRight = (row, column) => grid[row][column] === "+" && ["-", "="].includes(grid[row][column + 1]);
  /** @type {(row: number, column: number) => boolean} */
  const goesDown = (row, column) => grid[row][column] === "+" && grid[row + 1]?.[column] === "|";
  /** @type {Area[]} */
  const areas = [];
  for (const [row, letters] of grid.entries()) {
    for (const column of letters.keys()) {
      if (!goesRight(row, column) || !goesDown(row, column)) continue;
      const isNested = areas.some(({ top, bottom, left, right }) => row >= top && row < bottom && column >= left && column < right);
      const right = letters.findIndex((_, other) => other > column && goesDown(row, other));
      const bottom = grid.findIndex((_, other) => other > row && goesRight(other, column));
      const isClosed = bottom > row && grid.slice(row, bottom).every((line) => ["+", "|"].includes(line[right]));
      if (isClosed && !isNested) areas.push({ top: row + 1, bottom, left: column + 1, right });
    }
  }
  return areas;
}

/**
 * The cells of a table whose columns are marked with `=`. A row begins wherever the first column has text.
 *
 * @param {string[][]} grid
 * @returns {Area[]}
 */
function simpleAreas(grid) {
  const lefts = Array.from(grid[0].join("").matchAll(/=+/g), ({ index }) => index);
  const tops = [...grid.keys()].filter((row) => grid[row].slice(0, lefts[1]).join("").trim());
  return tops.slice(0, -1).flatMap((top, row) => lefts.map((left, column) => ({ top, bottom: tops[row + 1], left, right: lefts[column + 1] ?? Infinity })));
}
