#include "bounds.cuh"
#include "drawing.cuh"
#include "gain.cuh"
#include "history.cuh"
#include "learned.cuh"
#include "means.cuh"
#include "records.cuh"
#include "rounded.cuh"
#include "rows.cuh"
#include "steps.cuh"
#include "traces.cuh"
#include "trials.cuh"
#include "triangles.cuh"

// The kernels in single and in double precision, with the most threads of a block. The comment of each function has the threads that it needs.
#define KERNELS(name, threads, function, Arguments)                           \
  extern "C" __global__ void __launch_bounds__(threads, 1)                    \
  name##_f32(const Arguments<float> arguments) { function(arguments); }       \
  extern "C" __global__ void __launch_bounds__(threads, 1)                    \
  name##_f64(const Arguments<double> arguments) { function(arguments); }

/** The other precision. */
template <typename Real>
struct Other {
  using type = double;
};

template <>
struct Other<double> {
  using type = float;
};

template <typename Real>
using LifArguments = StepArguments<Real, LifCells<Real>>;

template <typename Real>
using GlifArguments = StepArguments<Real, GlifCells<Real>>;

template <typename Real>
using EquationArguments = StepArguments<Real, EquationCells<Real>>;

template <typename Real>
using LifTrials = TrialArguments<Real, LifCells<Real>>;

template <typename Real>
using GlifTrials = TrialArguments<Real, GlifCells<Real>>;

template <typename Real>
using EquationTrials = TrialArguments<Real, EquationCells<Real>>;

/** P in the precision of the state, or in the other one. */
template <typename Real>
using OwnGain = GainArguments<Real, Real>;

template <typename Real>
using OtherGain = GainArguments<Real, typename Other<Real>::type>;

template <typename Real>
using HalfGain = RoundedArguments<Real, Half>;

template <typename Real>
using ShortGain = RoundedArguments<Real, Saturating<short>>;

template <typename Real>
using IntGain = RoundedArguments<Real, Saturating<int>>;

template <typename Real>
using OwnColumns = ColumnArguments<Real, Real, Real>;

template <typename Real>
using OtherColumns = ColumnArguments<Real, typename Other<Real>::type, typename Other<Real>::type>;

template <typename Real>
using HalfColumns = ColumnArguments<Real, Real, Half>;

template <typename Real>
using ShortColumns = ColumnArguments<Real, Real, Saturating<short>>;

template <typename Real>
using IntColumns = ColumnArguments<Real, Real, Saturating<int>>;

template <typename Real>
using OwnRows = RowArguments<Real, Real>;

template <typename Real>
using HalfRows = RowArguments<Real, Half>;

template <typename Real>
using ShortRows = RowArguments<Real, Saturating<short>>;

template <typename Real>
using IntRows = RowArguments<Real, Saturating<int>>;

template <typename Real>
using OwnTriangles = TriangleArguments<Real, Real>;

template <typename Real>
using OtherTriangles = TriangleArguments<Real, typename Other<Real>::type>;

#define TRIANGLE_KERNELS(name, function)                  \
  KERNELS(name, TRIANGLE_THREADS, function, OwnTriangles) \
  KERNELS(name##_other, TRIANGLE_THREADS, function, OtherTriangles)

TRIANGLE_KERNELS(gather_triangles, gatherTraces)
TRIANGLE_KERNELS(apply_triangles, applyToTriangles)
TRIANGLE_KERNELS(gain_triangles, multiplyTriangles)
TRIANGLE_KERNELS(defer_triangles, deferTriangles)
TRIANGLE_KERNELS(columns_triangles, copyTriangleColumns)
KERNELS(gain, LANES, updateGain<true>, OwnGain)
KERNELS(gain_global, LANES, updateGain<false>, OwnGain)
KERNELS(gain_other, LANES, updateGain<false>, OtherGain)
KERNELS(gain_rows, LANES, updateGainFromChanges<true>, ChangeArguments)
KERNELS(gain_rows_global, LANES, updateGainFromChanges<false>, ChangeArguments)
KERNELS(gain_float16, LANES, updateRounded, HalfGain)
KERNELS(gain_int16, LANES, updateRounded, ShortGain)
KERNELS(gain_int32, LANES, updateRounded, IntGain)
KERNELS(gain_history, LANES, updateHistory, HistoryArguments)
KERNELS(columns, 8 * LANES, copyColumns, OwnColumns)
KERNELS(columns_other, 8 * LANES, copyColumns, OtherColumns)
KERNELS(columns_float16, 8 * LANES, copyColumns, HalfColumns)
KERNELS(columns_int16, 8 * LANES, copyColumns, ShortColumns)
KERNELS(columns_int32, 8 * LANES, copyColumns, IntColumns)
KERNELS(bounds, LANES, descend, BoundsArguments)
KERNELS(limit, LANES, limitWeights, BoundsArguments)
KERNELS(weights, LANES, updateWeights, WeightArguments)
KERNELS(traces, 128, updateTraces, TraceArguments)
KERNELS(initial_covariances, LANES, initialiseCovariances, InitialArguments)
KERNELS(copy_weights, 64, copyWeights, OwnRows)
KERNELS(copy_covariances, 64, copyCovariances, OwnRows)
KERNELS(copy_float16, 64, copyCovariances, HalfRows)
KERNELS(copy_int16, 64, copyCovariances, ShortRows)
KERNELS(copy_int32, 64, copyCovariances, IntRows)
KERNELS(digest, LANES, digestWeights, DigestArguments)
KERNELS(steps_lif, 1024, simulate, LifArguments)
KERNELS(steps_glif, 1024, simulate, GlifArguments)
KERNELS(steps_lif_alone, 1024, simulateAlone, LifArguments)
KERNELS(steps_glif_alone, 1024, simulateAlone, GlifArguments)
KERNELS(steps_equations, 1024, simulate, EquationArguments)
KERNELS(add_samples, 128, addSamples, WindowArguments)
KERNELS(add_to_means, 128, addToMeans, MeanArguments)
KERNELS(correlate, 128, correlate, CorrelationArguments)
KERNELS(deliver, 1024, deliverSteps, DeliveryArguments)
KERNELS(draw_inputs, 256, drawInputs, DrawingArguments)
KERNELS(trials_lif_narrow, 512, simulateTrials, LifTrials)
KERNELS(trials_lif, 1024, simulateTrials, LifTrials)
KERNELS(trials_glif, 1024, simulateTrials, GlifTrials)
KERNELS(trials_equations, 1024, simulateTrials, EquationTrials)
KERNELS(reduce_currents, 256, reduceCurrents, AveragingArguments)
KERNELS(list_spikes, 512, listSpikes, ListingArguments)
