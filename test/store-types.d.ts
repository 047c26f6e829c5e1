// Adds the store's kinds and settings to the open types of the simulator, for all tests.
import '../src/store/format/trace-format.ts';
import '../src/store/simulated/settings-fields.ts';
