/** Tests run much code for a short time each. With V8's usual inlining, compiling takes longer than it saves. */
export const LESS_INLINING = '--max-inlined-bytecode-size-cumulative=100';
