interface Row {
  readonly label: string;
  readonly failure: string | null;
}

/** Returns each reason once, after the rows that have failed for it. @param stated - the reasons that the screen gives elsewhere. */
export function failureLines(rows: readonly Row[], stated?: ReadonlySet<string>): string[] {
  const failed = rows.filter(({ failure }) => failure !== null && !stated?.has(failure));
  return [...Map.groupBy(failed, ({ failure }) => failure)].map(([failure, alike]) => {
    const labels = new Set(alike.map(({ label }) => label));
    return `${[...labels].join(', ')}: ${failure}`;
  });
}
