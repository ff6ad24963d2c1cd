//! The table of figures, their budgets, and whether they are met.

/// Figures in the order they were measured.
#[derive(Debug, Default)]
pub(crate) struct Table(Vec<Row>);

#[derive(Debug)]
struct Row {
    what: String,
    measured: f64,
    unit: &'static str,
    /// `None` for a figure without a budget.
    budget: Option<f64>,
}

impl Table {
    /// Adds a figure and its budget, in milliseconds.
    pub(crate) fn add(&mut self, what: impl Into<String>, measured: f64, budget: Option<f64>) {
        self.add_in("ms", what, measured, budget);
    }

    /// Adds a figure in another unit.
    pub(crate) fn add_in(
        &mut self,
        unit: &'static str,
        what: impl Into<String>,
        measured: f64,
        budget: Option<f64>,
    ) {
        let what = what.into();
        log(unit, &what, measured);
        self.0.push(Row { what, measured, unit, budget });
    }

    /// Prints it as Markdown.
    pub(crate) fn print(&self) {
        println!("| figure | measured | budget |\n|---|---|---|");
        for Row { what, measured, unit, budget } in &self.0 {
            let budget = match budget {
                None => String::new(),
                Some(budget) if measured <= budget => format!("{budget} {unit}"),
                Some(budget) => format!("{budget} {unit}, missed"),
            };
            let decimals = usize::from(*measured < 100.0);
            println!("| {what} | {measured:.decimals$} {unit} | {budget} |");
        }
    }
}

/// Prints a figure to the terminal only.
pub(crate) fn log(unit: &str, what: &str, measured: f64) {
    eprintln!("  {what}: {measured:.2} {unit}");
}

/// The largest of the values; 0 if there are none.
pub(crate) fn worst(values: impl IntoIterator<Item = f64>) -> f64 {
    values.into_iter().fold(0.0, f64::max)
}

/// The quantile of the values at `part`, where 0.5 is the median; 0 if there are no values.
pub(crate) fn quantile(values: &[f64], part: f64) -> f64 {
    let mut sorted = values.to_vec();
    sorted.sort_by(f64::total_cmp);
    let at = (part * sorted.len() as f64).ceil() as usize;
    sorted.get(at.saturating_sub(1)).copied().unwrap_or(0.0)
}
