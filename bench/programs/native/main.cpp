// Native peers of the rings, locks, counters and barriers, for `npm run bench:native`.
//   peers                          prints the names of all peers, one per line
//   peers NAME [SETTING=VALUE…]    runs one trial and prints nanoseconds per operation
#include "trial.hpp"

#include <csignal>
#include <cstdio>
#include <cstdlib>
#include <ctime>
#include <map>
#include <pthread.h>
#include <sched.h>
#include <sstream>

std::vector<Peer> rings();
std::vector<Peer> roundTrips();
std::vector<Peer> locks();
std::vector<Peer> counters();
std::vector<Peer> barriers();

std::int64_t nowNs() {
  timespec now;
  clock_gettime(CLOCK_MONOTONIC, &now);
  return std::int64_t(now.tv_sec) * 1'000'000'000 + now.tv_nsec;
}

void pinToCpu(int cpu) {
  cpu_set_t only;
  CPU_ZERO(&only);
  CPU_SET(cpu, &only);
  if (pthread_setaffinity_np(pthread_self(), sizeof only, &only) != 0)
    fail("cannot pin a thread to CPU " + std::to_string(cpu));
}

void sleepUs(int us) {
  const timespec duration{us / 1'000'000, us % 1'000'000 * 1000L};
  nanosleep(&duration, nullptr);
}

void fail(const std::string &message) {
  std::fprintf(stderr, "%s\n", message.c_str());
  std::_Exit(1);
}

static std::vector<int> numbersIn(const std::string &list) {
  std::vector<int> numbers;
  std::istringstream parts(list);
  for (std::string part; std::getline(parts, part, ',');) numbers.push_back(std::atoi(part.c_str()));
  return numbers;
}

static void read(const std::string &argument) {
  const std::map<std::string, int *> numbers{
      {"trialMs", &settings.trialMs},   {"threads", &settings.threads},     {"pauses", &settings.pauses},
      {"insideNs", &settings.insideNs}, {"outsideNs", &settings.outsideNs},
  };
  const std::size_t equals = argument.find('=');
  const std::string name = argument.substr(0, equals);
  const std::string value = equals == std::string::npos ? "" : argument.substr(equals + 1);
  if (name == "cpus") settings.cpus = numbersIn(value);
  else if (numbers.count(name)) *numbers.at(name) = std::atoi(value.c_str());
  else fail("unknown setting " + name);
}

int main(int count, char **arguments) {
  // Ctrl-C reaches all processes of the terminal: the caller decides, and a trial ends by itself.
  for (const int interrupt : {SIGINT, SIGTERM, SIGHUP}) std::signal(interrupt, SIG_IGN);
  std::vector<Peer> peers;
  for (const auto &group : {rings(), roundTrips(), locks(), counters(), barriers()})
    peers.insert(peers.end(), group.begin(), group.end());
  if (count < 2) {
    for (const Peer &peer : peers) std::puts(peer.name.c_str());
    return 0;
  }
  for (int i = 2; i < count; i++) read(arguments[i]);
  for (const Peer &peer : peers) {
    if (peer.name != arguments[1]) continue;
    std::printf("%.4f\n", peer.measure());
    return 0;
  }
  fail(std::string("unknown peer ") + arguments[1]);
}
