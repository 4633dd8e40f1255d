// The loops of kernels.ts. For each line "KERNEL LENGTH IS_PARALLEL TRIAL_MS PAUSE_MS", prints the milliseconds per loop.
// Without an argument, prints the name of its OpenMP runtime.
#include <algorithm>
#include <chrono>
#include <iostream>
#include <omp.h>
#include <string>
#include <thread>
#include <vector>

/** Only LLVM's runtime defines this function. With GCC's, its address is null. */
extern "C" [[gnu::weak]] int kmp_get_blocktime();

static std::vector<double> a, b, out;
static volatile double sink;

static inline void stencil(int i) { out[i] = 0.25 * a[i] + 0.5 * a[i + 1] + 0.25 * a[i + 2]; }

static inline void mandelbrot(int i, int length) {
  const double cx = -2 + (i & 15) / 6.0, cy = 1.2 - 1.2 * i / length;
  int steps = 0;
  for (double x = 0, y = 0; steps < 64 && x * x + y * y < 4; steps++) {
    const double next = x * x - y * y + cx;
    y = 2 * x * y + cy;
    x = next;
  }
  out[i] = steps;
}

static void plain(const std::string &kernel, int length) {
  double sum = 0;
  if (kernel == "stencil")
    for (int i = 0; i < length; i++) stencil(i);
  else if (kernel == "mandelbrot")
    for (int i = 0; i < length; i++) mandelbrot(i, length);
  else
    for (int i = 0; i < length; i++) sum += a[i] * b[i];
  sink = sum;
}

static void parallel(const std::string &kernel, int length) {
  double sum = 0;
  if (kernel == "stencil") {
#pragma omp parallel for schedule(static)
    for (int i = 0; i < length; i++) stencil(i);
  } else if (kernel == "mandelbrot") {
    const int chunk = std::max(16, length / (64 * omp_get_max_threads()));
#pragma omp parallel for schedule(dynamic, chunk)
    for (int i = 0; i < length; i++) mandelbrot(i, length);
  } else {
#pragma omp parallel for schedule(static) reduction(+ : sum)
    for (int i = 0; i < length; i++) sum += a[i] * b[i];
  }
  sink = sum;
}

int main(int argc, char **argv) {
  if (argc < 2) {
    std::cout << (kmp_get_blocktime ? "libomp" : "libgomp") << std::endl;
    return 0;
  }
  for (int i = 0, size = std::stoi(argv[1]); i < size; i++) {
    a.push_back((i % 7 + 0.5) / 4);
    b.push_back((i % 5 + 0.5) / 4);
    out.push_back(0);
  }
  std::string kernel;
  for (int length, isParallel, trialMs, pauseMs; std::cin >> kernel >> length >> isParallel >> trialMs >> pauseMs;) {
    double seconds = 0;
    int loops = 0;
    for (const double end = omp_get_wtime() + trialMs / 1e3; omp_get_wtime() < end || loops == 0; loops++) {
      if (pauseMs > 0) std::this_thread::sleep_for(std::chrono::milliseconds(pauseMs));
      const double start = omp_get_wtime();
      (isParallel ? parallel : plain)(kernel, length);
      seconds += omp_get_wtime() - start;
    }
    std::cout << 1e3 * seconds / loops << std::endl;
  }
}
