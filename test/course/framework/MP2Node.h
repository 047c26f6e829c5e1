#pragma once
#include "EmulNet.h"
#include "Log.h"

// Mistake.cpp defines this too: 0 stores values, 1 forgets those of node 3, and 2 keeps all outside of `ht`.
int chooseStorage();

struct HashTable {
  std::map<std::string, std::string> hashTable;
};

struct Node {
  Address address;
  Address *getAddress() { return &address; }
};

// Can only create keys.
class MP2Node {
  Member *member;
  Params *params;
  EmulNet *network;
  Log *log;
  HashTable *ht = new HashTable;
  std::vector<std::string> inbox;
  std::map<int, int> votes;
  int transactionCount = 0;

 public:
  MP2Node(Member *member, Params *params, EmulNet *network, Log *log, Address *)
      : member(member), params(params), network(network), log(log) {}
  void updateRing() {}
  void recvLoop() { network->ENrecv(&member->addr, collect, nullptr, 1, &inbox); }
  void checkMessages();
  std::vector<Node> findNodes(std::string key);
  void clientCreate(std::string key, std::string value);
  void clientRead(std::string) {}
  void clientUpdate(std::string, std::string) {}
  void clientDelete(std::string) {}
};
