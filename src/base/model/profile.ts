/** The name of a set of default settings. */
export type Profile = 'classic' | 'lan' | 'drill';
