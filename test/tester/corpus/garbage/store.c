// The store `snapshots`, which here compacts only when more than half of its records are dead.
#define WAITS_FOR_GARBAGE 1
#include "../snapshots/store.c"
