// All threads pass one barrier repeatedly: the loop of bench/barrier/episodes.ts.
#include "trial.hpp"

#if __has_include(<barrier>)
#include <barrier>
#endif
#ifdef _OPENMP
#include <omp.h>
#endif
#if __has_include(<ck_barrier.h>)
#define HAS_CK
#define CK_SPINLOCK_H // That header is not valid C++, and the barriers need only one of its locks.
#include <spinlock/fas.h>
extern "C" {
#include <ck_barrier.h>
}
#endif

/** Episodes from one inspection to the next. */
constexpr int EPISODES_PER_INSPECTION = 1024;

/** At an inspection the threads check that all have arrived, and agree on whether to stop. */
struct alignas(LINE_BYTES) Inspection {
  std::atomic<int> arrivals{0};
  /** plain: thread 0 writes it before an inspection, and all read it after that episode. */
  bool isLast = false;
};

/** Returns the number of episodes in thread 0, and 0 in the others, so that each episode counts once. */
template <class Wait> static std::int64_t passUntilStop(Inspection &inspection, int rank, Wait wait) {
  for (int inspections = 1;; inspections++) {
    for (int episode = 1; episode < EPISODES_PER_INSPECTION; episode++) wait();
    inspection.arrivals.fetch_add(1, std::memory_order_relaxed); // the barrier orders it before the load below
    if (rank == 0) inspection.isLast = isStopped();
    wait();
    if (inspection.arrivals.load(std::memory_order_relaxed) != inspections * settings.threads)
      fail("a thread passed before all had arrived");
    if (inspection.isLast) return rank == 0 ? std::int64_t(inspections) * EPISODES_PER_INSPECTION : 0;
  }
}

#ifdef __cpp_lib_barrier
static double standardBarrier() {
  Inspection inspection;
  alignas(LINE_BYTES) std::barrier<> barrier(settings.threads);
  return runTrial(settings.threads, [&](int rank) {
    return passUntilStop(inspection, rank, [&] { barrier.arrive_and_wait(); });
  });
}
#endif

#ifdef HAS_CK
/** Room for one thread's flags, whose number grows with the logarithm of the threads. */
template <class Flag> struct alignas(LINE_BYTES) ThreadFlags {
  Flag flags[32];
};

/** Gives each thread its flags on cache lines of its own. */
template <class Flag> struct FlagTable {
  std::vector<ThreadFlags<Flag>> storage;
  std::vector<Flag *> rows;
  FlagTable() : storage(settings.threads) {
    for (auto &thread : storage) rows.push_back(thread.flags);
  }
};

/** Runs a barrier to which each thread first subscribes, which initializes the thread's private state. */
template <class Barrier, class State>
static double ckTrial(Barrier *barrier, void subscribe(Barrier *, State *), void wait(Barrier *, State *)) {
  Inspection inspection;
  return runTrial(settings.threads, [&](int rank) {
    State state;
    subscribe(barrier, &state);
    return passUntilStop(inspection, rank, [&] { wait(barrier, &state); });
  });
}

static double ckCentralized() {
  Inspection inspection;
  alignas(LINE_BYTES) ck_barrier_centralized_t barrier = CK_BARRIER_CENTRALIZED_INITIALIZER;
  return runTrial(settings.threads, [&](int rank) {
    ck_barrier_centralized_state_t state = CK_BARRIER_CENTRALIZED_STATE_INITIALIZER;
    return passUntilStop(inspection, rank, [&] { ck_barrier_centralized(&barrier, &state, settings.threads); });
  });
}

static double ckDissemination() {
  FlagTable<ck_barrier_dissemination_flag_t> flags;
  std::vector<ck_barrier_dissemination_t> barrier(settings.threads);
  ck_barrier_dissemination_init(barrier.data(), flags.rows.data(), settings.threads);
  return ckTrial(barrier.data(), ck_barrier_dissemination_subscribe, ck_barrier_dissemination);
}

static double ckTournament() {
  FlagTable<ck_barrier_tournament_round_t> rounds;
  ck_barrier_tournament_t barrier;
  ck_barrier_tournament_init(&barrier, rounds.rows.data(), settings.threads);
  return ckTrial(&barrier, ck_barrier_tournament_subscribe, ck_barrier_tournament);
}

static double ckMcs() {
  std::vector<ck_barrier_mcs_t> barrier(settings.threads);
  ck_barrier_mcs_init(barrier.data(), settings.threads);
  return ckTrial(barrier.data(), ck_barrier_mcs_subscribe, ck_barrier_mcs);
}
#endif

#ifdef _OPENMP
/** Only LLVM's runtime defines this function. With GCC's, its address is null. */
extern "C" [[gnu::weak]] int kmp_get_blocktime();

static void waitInTeam() {
#pragma omp barrier
}

/** OpenMP starts its own threads, so the trial has only the first one. */
static double openMpBarrier() {
  Inspection inspection;
  // libomp yields instead of spinning if it knows more threads than CPUs, so an unpinned thread starts it and then ends.
  std::thread(omp_get_num_procs).join();
  return runTrial(1, [&](int) {
    std::int64_t episodes = 0;
#pragma omp parallel num_threads(settings.threads)
    {
      const int rank = omp_get_thread_num();
      pinToCpu(settings.cpus[rank % settings.cpus.size()]);
      const std::int64_t passed = passUntilStop(inspection, rank, waitInTeam);
      if (rank == 0) episodes = passed;
    }
    return episodes;
  });
}
#endif

std::vector<Peer> barriers() {
  return {
#ifdef __cpp_lib_barrier
      {"barrier/std::barrier", standardBarrier},
#endif
#ifdef _OPENMP
      {kmp_get_blocktime ? "barrier/OpenMP (libomp)" : "barrier/OpenMP (libgomp)", openMpBarrier},
#endif
#ifdef HAS_CK
      {"barrier/ck_barrier_centralized", ckCentralized},
      {"barrier/ck_barrier_dissemination", ckDissemination},
      {"barrier/ck_barrier_tournament", ckTournament},
      {"barrier/ck_barrier_mcs", ckMcs},
#endif
  };
}
