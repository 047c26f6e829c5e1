#pragma once
#include "Params.h"

class Log {
  Params *par;

 public:
  Log(Params *);
  virtual ~Log();
  void LOG(Address *, const char *, ...);
  void logNodeAdd(Address *, Address *);
  void logNodeRemove(Address *, Address *);
  void logCreateSuccess(Address *, bool, int, std::string, std::string);
  void logCreateFail(Address *, bool, int, std::string, std::string);
  void logReadSuccess(Address *, bool, int, std::string, std::string);
  void logReadFail(Address *, bool, int, std::string);
  void logUpdateSuccess(Address *, bool, int, std::string, std::string);
  void logUpdateFail(Address *, bool, int, std::string, std::string);
  void logDeleteSuccess(Address *, bool, int, std::string);
  void logDeleteFail(Address *, bool, int, std::string);
  // A student has added this method.
  void logGreeting(Address *);
};
