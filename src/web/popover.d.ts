import 'vue';

declare module 'vue' {
  /** Vue's types lack this attribute of HTML. */
  interface HTMLAttributes {
    popover?: 'auto' | 'manual';
  }
}
