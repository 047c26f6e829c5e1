/* Marks where the variables of the tracer begin; see heap.c. */
SECTIONS { data_start_address = .; } INSERT BEFORE .data;
