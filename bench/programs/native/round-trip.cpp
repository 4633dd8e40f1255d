// A number goes to the other thread and back over two words: the loop of bench/ring/ping-pong.ts with mailboxes. It is
// also the control of `npm run bench:native`: how long does this machine need now to pass a word between the CPUs?
#include "trial.hpp"

#include <memory>

constexpr int END = -1;
constexpr int NOTHING = -2;
/** Round trips between two that are timed individually, as the scenario does. */
constexpr int SAMPLE_EVERY = 32;

template <std::memory_order STORE> class Mailbox {
  alignas(LINE_BYTES) std::atomic<int> value{NOTHING};
  alignas(LINE_BYTES) int seen = NOTHING;

public:
  void send(int next) { value.store(next, STORE); }

  int receive() {
    int found;
    for (int polls = 1; (found = value.load(std::memory_order_acquire)) == seen; polls++) {
      for (int i = 0; i < settings.pauses; i++) delay(); // a poll takes the cache line from the thread about to write it
      if (polls % 20'000 == 0) std::this_thread::yield(); // the other thread may need this CPU
    }
    return seen = found;
  }
};

template <std::memory_order STORE> static double roundTrip() {
  const auto forth = std::make_unique<Mailbox<STORE>>(), back = std::make_unique<Mailbox<STORE>>();
  return runTrial(2, [&](int rank) -> std::int64_t {
    if (rank == 1) {
      for (int value; (value = forth->receive()) != END;) back->send(value);
      return 0;
    }
    [[maybe_unused]] volatile std::int64_t sampleNs = 0;
    int rounds = 0;
    for (bool stop = false; !stop; rounds++) {
      const bool isTimed = rounds % SAMPLE_EVERY == SAMPLE_EVERY - 1;
      const std::int64_t sentNs = isTimed ? nowNs() : 0;
      forth->send(rounds);
      if (back->receive() != rounds) fail("an echo differed from what was sent");
      if (isTimed) {
        sampleNs = nowNs() - sentNs;
        stop = isStopped();
      }
    }
    forth->send(END);
    return rounds;
  });
}

std::vector<Peer> roundTrips() {
  return {
      {"round-trip/release stores", roundTrip<std::memory_order_release>},
      {"round-trip/seq-cst stores", roundTrip<std::memory_order_seq_cst>},
  };
}
