/** Types for seedrandom's Alea, imported directly because the main module calls `Math.random` on load. */
declare module 'seedrandom/lib/alea.js' {
  export default function alea(seed: string): { int32(): number };
}
