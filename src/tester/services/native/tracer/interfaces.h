/** The host's network interfaces and routes; see interfaces.c. */
#pragma once
#include "tracer.h"

enum { LOOPBACK_INDEX = 1, ETHERNET_INDEX = 2, INTERFACE_COUNT = 2, PREFIX_LENGTH = 8, TRANSMIT_QUEUE_LENGTH = 1000 };

struct interface {
  int index;
  const char *name;
  unsigned flags, mtu;
  unsigned short hardware_type;
  in_addr_t address;
  unsigned char hardware_address[6];
};

struct interface get_interface(int index);
in_addr_t get_subnet(in_addr_t address);
in_addr_t get_gateway(void);
