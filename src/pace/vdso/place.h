/**
 * The fixed addresses of the clock page and the vDSO in each program, below anything linkers or the kernel
 * use.
 */
#pragma once

#define CLOCK_ADDRESS 0x100000
#define CLOCK_SIZE 4096
#define CODE_ADDRESS 0x101000
