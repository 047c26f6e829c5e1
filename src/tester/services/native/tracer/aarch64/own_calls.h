/** The rows of ../call_table.c for the calls that only arm64 has. There are none. */
