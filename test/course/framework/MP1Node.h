#pragma once
#include "EmulNet.h"
#include "Log.h"

// Mistake.cpp defines this, and each test puts its own there.
void makeMistake(int node, int tick);

class MP1Node {
  Member *member;
  Params *params;
  EmulNet *network;
  Log *log;
  std::vector<std::string> inbox;

  void merge(int id, long heartbeat);

 public:
  MP1Node(Member *member, Params *params, EmulNet *network, Log *log, Address *address)
      : member(member), params(params), network(network), log(log) {
    member->addr = *address;
  }
  void nodeStart(char *, short);
  void recvLoop() { network->ENrecv(&member->addr, collect, nullptr, 1, &inbox); }
  void nodeLoop();
};
