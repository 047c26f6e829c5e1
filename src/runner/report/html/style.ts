/**
 * CSS for the static `.summary` part of HTML reports (`page.ts`, `history-page.ts`); the player brings its
 * own. The `svg` rules serve `odds-chart.ts` and `operation-bars.ts`. The badge `.intended` marks a failure
 * that the testcase demonstrates on purpose.
 *
 * The colors are based on the colorblind-safe Okabe-Ito palette, and shapes or text always repeat what a
 * color means.
 */
export const SUMMARY_CSS = `
.summary {
  --paper: #fff;
  --ink: #1a1a1a;
  --faint: #5c5f66;
  --line: #d9dbe0;
  --card: #f6f7f9;
  --blue: #0072b2;
  --green: #00795a;
  --red: #b8480a;
  --gold: #8a5c00;
  --chart-highlight: #e69f0022;
}
@media screen and (prefers-color-scheme: dark) {
  .summary {
    --paper: #14161a;
    --ink: #e8e8e8;
    --faint: #a2a7b0;
    --line: #363a42;
    --card: #1d2026;
    --blue: #56b4e9;
    --green: #2cc295;
    --red: #ff8a4c;
    --gold: #f0b93a;
    --chart-highlight: #e69f002a;
  }
}
.summary {
  box-sizing: border-box;
  margin: 0 auto;
  max-width: 76rem;
  padding: 1.5rem;
  background: var(--paper);
  color: var(--ink);
  font: 16px/1.5 system-ui, sans-serif;
}
.summary h1 { font-size: 1.6rem; line-height: 1.25; margin: 0.4rem 0; }
.summary h2 { font-size: 1.15rem; margin: 0 0 0.6rem; }
.summary section { margin: 1.6rem 0; padding-top: 1.2rem; border-top: 1px solid var(--line); }
.summary code {
  font: 0.9em ui-monospace, monospace;
  background: var(--card);
  padding: 0.05em 0.35em;
  border-radius: 4px;
  overflow-wrap: anywhere;
}
.summary .faint { color: var(--faint); }
.summary .good { color: var(--green); }
.summary .bad { color: var(--red); }
.summary .warning { color: var(--gold); }
.summary .badge {
  display: inline-block;
  margin: 0;
  padding: 0.1rem 0.8rem;
  border: 2px solid currentColor;
  border-radius: 99px;
  font-weight: 600;
}
.summary .badge.holds { color: var(--green); }
.summary .badge.broken { color: var(--red); }
.summary .badge:is(.undecided, .intended, .damaged) { color: var(--gold); }
.summary .table-scroller { overflow-x: auto; }
.summary table { border-collapse: collapse; width: 100%; }
.summary th, .summary td {
  text-align: left;
  vertical-align: top;
  padding: 0.3rem 0.7rem 0.3rem 0;
  border-bottom: 1px solid var(--line);
}
.summary th { color: var(--faint); font-weight: 500; }
.summary .pass-mark { font-weight: 700; }
.summary .why { color: var(--red); overflow-wrap: anywhere; }
.summary .story li { margin: 0.35rem 0; padding-left: 0.3rem; overflow-wrap: anywhere; }
.summary .story li.strong { font-weight: 600; }
.summary svg { width: 100%; height: auto; display: block; }
.summary svg text { font: 11px system-ui, sans-serif; fill: var(--faint); }
.summary svg .name { text-anchor: end; }
.summary svg .tick { text-anchor: middle; }
.summary svg .grid { stroke: var(--line); stroke-width: 1; fill: none; }
.summary svg .steepest-rise { fill: var(--chart-highlight); }
.summary svg polyline.odds-series { fill: none; stroke: var(--blue); stroke-width: 2; }
.summary svg circle.odds-series { fill: var(--blue); }
.summary footer { margin-top: 2rem; padding-top: 1rem; border-top: 1px solid var(--line); }
`;
