/* The address is VDSO_ADDRESS. The names are those of vdso(7). */
vdso_address = 0x3f00010000;
__kernel_clock_gettime = __vdso_clock_gettime;
__kernel_gettimeofday = __vdso_gettimeofday;
VERSION {
  LINUX_2.6.39 {
    global: __kernel_clock_gettime; __kernel_gettimeofday;
    local: *;
  };
}
