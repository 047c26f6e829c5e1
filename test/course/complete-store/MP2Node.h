// A complete solution of the second assignment. It replaces the MP2Node of ../framework, on Orrery's network only.
#pragma once
#include "EmulNet.h"
#include "Log.h"

// The seed switches a bug on, so that one build serves all tests. Any other seed gives a sound store.
enum Bug {
  NO_STABILIZATION = 101,
  REPAIR_IS_LOGGED,
  FORGETS_BEFORE_LOGGING,
  NO_TIMEOUT,
  QUORUM_OF_ONE,
  DECIDES_TWICE,
  LOGS_VALUE_OF_REPLY,
  DELETE_ALWAYS_SUCCEEDS,
  ASKS_ONE_REPLICA,
  RING_LACKS_ITSELF,
  LOGS_AS_SENDER,
  WRITES_INTO_OTHER_NODES,
  LOGS_ALL_JOINS,
  LISTS_ALL_MEMBERS,
  PRINTS,
  PRINTS_TOO_MUCH,
};

enum Kind { CREATE, READ, UPDATE, DELETE, REPLY, READ_REPLY };

struct HashTable {
  std::map<std::string, std::string> hashTable;
};

struct Node {
  Address address;
  size_t position;
  Address *getAddress() { return &address; }
  size_t getHashCode() { return position; }
};

struct Transaction {
  Kind kind;
  std::string key, value;
  int startTick, successes, failures;
};

class MP2Node {
  Member *member;
  Params *params;
  EmulNet *network;
  Log *log;
  HashTable *ht = new HashTable;
  std::vector<Node> ring;
  std::vector<std::string> inbox;
  // Each coordinator numbers its own transactions, so their numbers collide.
  std::map<int, Transaction> transactions;
  int transactionCount = 0;

  void send(Address *to, int id, Kind kind, const std::string &fields);
  void begin(Kind kind, const std::string &key, const std::string &value);
  void serve(Address *coordinator, int id, Kind kind, const std::string &key, std::string value);
  void countVote(int id, bool succeeds, const std::string &value);
  void decide(int id, bool succeeds);
  void logResult(Address *writer, bool isCoordinator, int id, const Transaction &transaction, bool succeeds);
  void stabilizationProtocol();

 public:
  MP2Node(Member *member, Params *params, EmulNet *network, Log *log, Address *);
  void updateRing();
  void recvLoop() { network->ENrecv(&member->addr, collect, nullptr, 1, &inbox); }
  void checkMessages();
  std::vector<Node> findNodes(std::string key);
  void clientCreate(std::string key, std::string value) { begin(CREATE, key, value); }
  void clientRead(std::string key) { begin(READ, key, ""); }
  void clientUpdate(std::string key, std::string value) { begin(UPDATE, key, value); }
  void clientDelete(std::string key) { begin(DELETE, key, ""); }
};
