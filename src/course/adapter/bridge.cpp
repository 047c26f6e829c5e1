// Hosts all nodes of a run in one process, and plays the commands that ../README.md lists. Solutions put pointers into
// their messages, so the bytes stay here, and Orrery's network carries only a number for each.
#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <set>
#include <sstream>

#include "adapter.h"
#include "prints.h"

namespace orrery {
namespace {
using std::string;
using std::to_string;

// The framework's limit on waiting messages. Those to a failed node wait forever.
const size_t MAX_WAITING_PACKETS = 30000;
const size_t FLUSH_BYTES = 1 << 16;
// A node may print its share of the first number at once, and each tick restores the second. The rest is only counted.
const long PRINT_BURST_BYTES = 2 << 20, PRINT_BYTES_PER_TICK = 1 << 10;
const char HEX_DIGITS[] = "0123456789abcdef";

struct Packet {
  long id;
  Layer layer;
  int to;
  string bytes;
  bool hasArrived;
};

std::vector<Packet> waiting[2];
// Packets that Orrery has delayed or lost.
std::map<long, Packet> overdue;
long packetCount;
// Whether a packet arrives without waiting for Orrery, which has no latency of 0.
bool arrivesAtOnce;

std::set<int> bootedNodes, startingNodes;
int nodeCount, currentNode, announcedNode, channel;
// While Orrery only looks into a node, nothing that the node does counts.
bool isQuestion;
string output;
Prints prints;
// By the ID of a node: how many more of the bytes that it prints are kept.
std::vector<long> printAllowances;

string toHex(const string &text) {
  string hex = "x";
  for (const unsigned char byte : text) hex += {HEX_DIGITS[byte >> 4], HEX_DIGITS[byte & 15]};
  return hex;
}

string readHex(std::istream &command) {
  string hex, text;
  command >> hex;
  for (size_t at = 1; at < hex.size(); at += 2) text += (char)std::stoi(hex.substr(at, 2), nullptr, 16);
  return text;
}

int readNumber(std::istream &command) {
  int number = 0;
  command >> number;
  return number;
}

void flush() {
  for (size_t sent = 0; sent < output.size();) {
    const ssize_t count = write(channel, output.data() + sent, output.size() - sent);
    if (count < 0) _exit(1);
    sent += count;
  }
  output.clear();
}

// What the program prints before `main` shares the pipe, and may have left a line unfinished.
void writeLine(const string &line) {
  output += (output.empty() ? "\n@" : "@") + line + "\n";
  if (output.size() > FLUSH_BYTES) flush();
}

// Passes on what the current node has printed. After a `flush`, this stays within the capacity of `output`.
void writePrints() {
  const long size = prints.count();
  if (size <= 0) return;
  if (!isQuestion) {
    char bytes[4096];
    output.append(bytes, snprintf(bytes, sizeof bytes, "\n@as %d\n@print x", announcedNode = currentNode));
    const long wanted = std::min(size, printAllowances[currentNode]);
    long kept = 0;
    for (long count; (count = prints.read(kept, bytes, std::min<long>(wanted - kept, sizeof bytes))) > 0; kept += count) {
      for (long at = 0; at < count; at++) output += {HEX_DIGITS[bytes[at] >> 4 & 15], HEX_DIGITS[bytes[at] & 15]};
      if (output.size() > FLUSH_BYTES) flush();
    }
    printAllowances[currentNode] -= kept;
    output.append(bytes, snprintf(bytes, sizeof bytes, " %ld\n", size - kept));
  }
  prints.drop(size);
}

void writeAction(const string &line) {
  writePrints();
  if (announcedNode != currentNode) writeLine("as " + to_string(announcedNode = currentNode));
  writeLine(line);
}

// Says whose turn it was, and repeats the last words, in which an abort gives its reason. guard.cpp then reports to the
// pipe. The heap may be broken or full, so this allocates nothing.
void flushBeforeEnd() {
  flush();
  char lastWords[1024], line[32];
  const long size = prints.read(std::max<long>(0, prints.count() - sizeof lastWords), lastWords, sizeof lastWords);
  writePrints();
  output.append(line, snprintf(line, sizeof line, "\n@as %d\n", currentNode));
  output.append(lastWords, std::max(0L, size));
  flush();
  dup2(channel, 2);
}

// The framework reads the testcase from a file, constructs all nodes, and then seeds the random numbers again.
void begin(std::istream &command) {
  char confFile[] = "testcase.conf";
  nodeCount = readNumber(command);
  printAllowances.assign(nodeCount + 1, PRINT_BURST_BYTES / nodeCount);
  srand((unsigned)time(nullptr));
  setUp(confFile);
  for (int id = 1; id <= nodeCount; id++) {
    createNode(currentNode = id);
    writePrints();
  }
  srand((unsigned)time(nullptr));
}

void boot() {
  // A node that restarts has lost everything.
  if (!bootedNodes.insert(currentNode).second) createNode(currentNode);
  startingNodes.insert(currentNode);
}

// Leaves `waiting` as the framework would have it, since its order decides the order of each inbox.
void deliverPackets(const std::set<long> &delivered, const std::map<int, int> &clocks) {
  for (std::vector<Packet> &packets : waiting) {
    std::vector<Packet> kept;
    for (Packet &packet : packets) {
      if (delivered.count(packet.id)) packet.hasArrived = true;
      if (packet.hasArrived || !clocks.count(packet.to)) kept.push_back(std::move(packet));
      else overdue[packet.id] = std::move(packet);
    }
    packets.swap(kept);
  }
  for (const long id : delivered) {
    const auto late = overdue.find(id);
    if (late == overdue.end()) continue;
    late->second.hasArrived = true;
    waiting[late->second.layer].push_back(late->second);
    overdue.erase(late);
  }
}

// Plays one tick of the running nodes. Solutions depend on this order, which is the framework's.
void playRound(std::istream &command) {
  const bool playsStore = readNumber(command), isNetworkPerfect = readNumber(command);
  std::map<int, int> clocks;
  for (int count = readNumber(command); count > 0; count--) {
    const int id = readNumber(command);
    clocks[id] = readNumber(command);
  }
  std::set<long> delivered;
  for (long id; command >> id;) delivered.insert(id);
  deliverPackets(delivered, clocks);
  for (long &bytes : printAllowances) bytes = std::min(bytes + PRINT_BYTES_PER_TICK, PRINT_BURST_BYTES / nodeCount);
  for (const Phase phase : {MEMBERSHIP_RECEIVES, MEMBERSHIP_ACTS, STORE_RECEIVES, STORE_ACTS}) {
    if (phase == STORE_RECEIVES && !playsStore) return;
    // What updateRing sends reaches the later nodes of that phase in the same tick.
    arrivesAtOnce = isNetworkPerfect && phase == STORE_RECEIVES;
    for (int index = 0; index < nodeCount; index++) {
      currentNode = phase == MEMBERSHIP_RECEIVES || phase == STORE_RECEIVES ? index + 1 : nodeCount - index;
      if (!clocks.count(currentNode)) continue;
      setClock(clocks[currentNode]);
      if (!startingNodes.count(currentNode)) playPhase(currentNode, phase);
      else if (phase == MEMBERSHIP_ACTS && startingNodes.erase(currentNode)) startNode(currentNode);
      writePrints();
    }
  }
}

string join(const std::vector<long> &numbers) {
  string words;
  for (const long number : numbers) words += " " + to_string(number);
  return words;
}

string answer(const string &question, std::istream &command) {
  if (question == "replicas") return join(listReplicas(currentNode, readHex(command)));
  if (question == "members") return join(listMembers(currentNode));
  if (question == "ring") return join(listRing(currentNode));
  Table table;
  readTable(currentNode, &table);
  string words;
  for (const auto &entry : table) words += " " + toHex(entry.first) + " " + toHex(entry.second);
  return words;
}

void playCommand(const char *line) {
  std::istringstream command(line);
  string name;
  command >> name;
  currentNode = announcedNode = readNumber(command);
  const int now = readNumber(command);
  isQuestion = name == "replicas" || name == "members" || name == "ring" || name == "table";
  if (isQuestion) {
    const string words = answer(name, command);
    writePrints();
    return writeLine("done" + words);
  }
  if (name == "begin") begin(command);
  setClock(now);
  if (name == "boot") boot();
  if (name == "round") playRound(command);
  if (name == "request") {
    const string kind = readHex(command), key = readHex(command), value = readHex(command);
    request(currentNode, kind, key, value);
  }
  writePrints();
  std::vector<long> keyCounts;
  for (int id = 1; id <= nodeCount; id++) keyCounts.push_back(readTable(id, nullptr));
  writeLine("done" + join(keyCounts));
}

}  // namespace

bool sendPacket(Layer layer, int to, const string &bytes) {
  if (isQuestion || waiting[layer].size() >= MAX_WAITING_PACKETS) return false;
  const long id = packetCount++;
  // The framework keeps a message until its receiver has started, whereas Orrery would drop it.
  waiting[layer].push_back({id, layer, to, bytes, arrivesAtOnce || to == currentNode || !bootedNodes.count(to)});
  if (to < 1 || to > nodeCount || to == currentNode) return true;
  const string content = layer == STORE ? " " + toHex(bytes) : "";
  writeAction("send " + to_string(to) + " " + to_string(id) + " " + to_string(bytes.size()) + content);
  return true;
}

// As in the framework, the newest packet comes first, and the last one fills each gap, which mixes the rest.
std::vector<string> takePackets(Layer layer) {
  std::vector<Packet> &packets = waiting[layer];
  std::vector<string> inbox;
  string ids;
  for (size_t index = packets.size(); index-- > 0;) {
    if (packets[index].to != currentNode || !packets[index].hasArrived) continue;
    inbox.push_back(std::move(packets[index].bytes));
    ids += " " + to_string(packets[index].id);
    std::swap(packets[index], packets.back());
    packets.pop_back();
  }
  if (!inbox.empty()) writeLine("take " + to_string(currentNode) + ids);
  return inbox;
}

void writeLog(const string &line) {
  if (!isQuestion) writeAction("log " + toHex(line));
}

}  // namespace orrery

// The argument is a scratch folder with the file testcase.conf.
int main(int argumentCount, char **arguments) {
  // The student's code gets neither the commands nor the pipe for the answers.
  FILE *commands = fdopen(dup(0), "r");
  orrery::channel = dup(1);
  const int nothing = open("/dev/null", O_RDWR);
  if (argumentCount != 2 || chdir(arguments[1]) < 0 || !commands || dup2(nothing, 0) < 0 || !orrery::prints.capture()) {
    perror("cannot start the nodes");
    _exit(1);
  }
  orrery::output.reserve(2 * orrery::FLUSH_BYTES);
  orrery::beforeCrash = orrery::flushBeforeEnd;
  atexit(orrery::flushBeforeEnd);
  char *line = nullptr;
  for (size_t capacity = 0; getline(&line, &capacity, commands) > 0; orrery::flush()) orrery::playCommand(line);
  _exit(0);
}
