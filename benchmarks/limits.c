// Measures what limits the kernels on one core, and what OpenBLAS takes for the shapes of DenseLearningBenchmark.
//
//   gcc -O3 -march=native -mprefer-vector-width=512 benchmarks/limits.c -o limits -lopenblas && OPENBLAS_NUM_THREADS=1 ./limits
#include <cblas.h>
#include <stdio.h>
#include <time.h>

enum { N = 1040, PENDING = 4, DEFAULT_P = 2048 * (58 * 59 / 2), SUMS = 160, ROUNDS = 10000 };

void dpotrf_(const char *triangle, const int *n, double *matrix, const int *stride, int *status);
void dpotri_(const char *triangle, const int *n, double *matrix, const int *stride, int *status);

static _Alignas(64) float matrix[DEFAULT_P], pending[PENDING * N], x[N], y[N];
static double penalty[N * N];
static volatile float sink;

static void read_large(void) { sink = cblas_sdot(N * N, matrix, 1, matrix, 1); }
static void change_large(void) { cblas_sscal(N * N, -1, matrix, 1); }
static void read_default(void) { sink = cblas_sdot(DEFAULT_P, matrix, 1, matrix, 1); }
static void change_default(void) { cblas_sscal(DEFAULT_P, -1, matrix, 1); }
static void product(void) { cblas_sgemv(CblasRowMajor, CblasTrans, N, N, 1, matrix, N, x, 1, 0, y, 1); }

static void weights(void) {
  product();
  cblas_sger(CblasRowMajor, N, N, -1, x, 1, x, 1, matrix, N);
}

static void four_covariances(void) {
  for (int update = 0; update < PENDING; update++) product();
  cblas_sgemm(CblasRowMajor, CblasTrans, CblasNoTrans, N, N, PENDING, -1, pending, N, pending, N, 1, matrix, N);
}

static void inversion(void) {
  int n = N, status;
  for (int i = 0; i < N * N; i++) penalty[i] = i % (N + 1) ? 0.1 : 1;
  dpotrf_("L", &n, penalty, &n, &status);
  dpotri_("L", &n, penalty, &n, &status);
}

static void multiply_add(void) {
  float sums[SUMS];
  for (int i = 0; i < SUMS; i++) sums[i] = x[i];
  for (int round = 0; round < ROUNDS; round++)
#pragma GCC unroll 20 // keeps the sums in registers
    for (int i = 0; i < SUMS; i++) sums[i] = sums[i] * 0.5f + 1;
  for (int i = 0; i < SUMS; i++) y[i] = sums[i];
}

// The mean time of a call in two seconds of calls, in microseconds.
static double measure(void (*call)(void)) {
  long calls = 0;
  clock_t begin = clock();
  for (; clock() - begin < 2 * CLOCKS_PER_SEC; calls++) call();
  return 1e6 * (double) (clock() - begin) / CLOCKS_PER_SEC / (double) calls;
}

int main(void) {
  for (int i = 0; i < DEFAULT_P; i++) matrix[i] = 1;
  for (int i = 0; i < PENDING * N; i++) pending[i] = x[i % N] = 0.001f;
  printf("4.3 MB: read %.0f us, read and write %.0f us\n", measure(read_large), measure(change_large));
  printf("14 MB: read %.0f us, read and write %.0f us\n", measure(read_default), measure(change_default));
  printf("arithmetic: %.0f operations on floats per ns\n", SUMS * ROUNDS / measure(multiply_add) / 1000);
  printf("OpenBLAS: covariance %.0f us, weights %.0f us, inversion %.0f us\n", measure(four_covariances) / PENDING, measure(weights),
         measure(inversion));
}
