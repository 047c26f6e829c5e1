/** What the page of a search adds to `style.ts`. */
export const RACE_CSS = `
body { margin: 0; }
@media screen and (prefers-color-scheme: dark) { body { background: #14161a; } }
.summary { padding-top: 1rem; overflow-wrap: anywhere; }
.summary a { color: var(--blue); }
.summary header { display: flex; flex-wrap: wrap; align-items: center; gap: 0 0.9rem; }
.summary p { margin: 0.3rem 0; }
.summary .scope a { color: inherit; }
.summary dl { display: grid; grid-template-columns: max-content 1fr; gap: 0.15rem 1rem; margin: 0.7rem 0 0; font-size: 0.875rem; }
.summary dt { color: var(--faint); }
.summary dd { margin: 0; }
.summary .card { margin: 1rem 0; padding: 0.9rem 1.2rem; border: 1px solid var(--line); border-radius: 10px; }
.summary .card h2 { margin: 0; font-size: 1.05rem; }
.summary .kind { margin-right: 0.4rem; color: var(--red); font-size: 0.8rem; letter-spacing: 0.06em; text-transform: uppercase; }
.summary .halves { display: grid; grid-template-columns: repeat(auto-fit, minmax(min(26rem, 100%), 1fr)); gap: 0.4rem 1.5rem; }
.summary .outcomes { font-size: 0.875rem; overflow-wrap: normal; }
.summary .outcomes [scope=row] { color: inherit; white-space: nowrap; }
.summary .outcomes .bad { font-weight: 600; }
.summary .advice { padding: 0.6rem 0.9rem; border-left: 3px solid var(--green); background: var(--card); }
.summary .steps { margin: 0.6rem 0; border-collapse: separate; border-spacing: 0 3px; table-layout: fixed; font-size: 0.875rem; }
.summary .steps td { padding: 0.2rem 0.6rem; border: 0; }
.summary .steps .step { border-left: 3px solid var(--line); background: var(--card); }
.summary .steps .read { --mark: var(--gold); border-color: var(--mark); }
.summary .steps .write { --mark: var(--red); border-color: var(--mark); }
.summary .steps code { padding: 0; }
.summary .steps b { color: var(--mark); }
.summary .notes { display: flex; flex-wrap: wrap; gap: 0 1rem; font-size: 0.8rem; }
.summary .notes > :first-child { max-width: 100%; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
.summary figure { min-width: 0; margin: 0; font-size: 0.8rem; }
.summary pre { margin: 0.2rem 0; padding: 0.4rem 0; overflow-x: auto; background: var(--card); font: 0.75rem/1.5 ui-monospace, monospace; }
.summary mark { background: var(--chart-highlight); color: inherit; font-weight: 600; }
.summary .pairs { width: auto; font-size: 0.875rem; white-space: nowrap; }
.summary .pairs :is(td, th) { min-width: 1.2rem; padding: 0.15rem 0.4rem; border: 1px solid var(--line); text-align: center; }
.summary .pairs [scope=row] { color: inherit; text-align: left; }
`;
