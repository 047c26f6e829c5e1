/* The address is VDSO_ADDRESS. The names are those of vdso(7). */
vdso_address = 0x101000;
VERSION {
  LINUX_2.6 {
    global: __vdso_clock_gettime; __vdso_gettimeofday; __vdso_time; __vdso_getcpu;
    local: *;
  };
}
