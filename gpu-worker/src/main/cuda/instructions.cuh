#pragma once
#include "functions.cuh"

/** The operations of equations that a device computes with the bits of processors. EquationLayout has the same list. */
enum Operation { ADD, SUBTRACT, MULTIPLY, DIVIDE, MIN, MAX, EXP, LOG, SQRT, ABS, ROUND, FLOOR, CEIL };

/** An operation on variables of a neuron. A negative operand is the constant with the index ~operand. */
struct alignas(16) Instruction {
  int operation;
  int left;
  int right;
  int result;
};

/** Instructions that run in order. */
struct Program {
  const Instruction* begin;
  const Instruction* end;
};

/** Functions of one argument ignore `right`. */
template <typename Real>
__device__ Real apply(int operation, Real left, Real right) {
  if (operation <= MULTIPLY) {
    return operation == ADD ? left + right : operation == SUBTRACT ? left - right : left * right;
  } else if (operation <= MAX) {
    return operation == DIVIDE ? left / right : operation == MIN ? minimum(left, right) : maximum(left, right);
  } else if (operation <= SQRT) {
    return operation == EXP ? exponential(left) : operation == LOG ? Real(logarithm(double(left))) : sqrt(left);
  }
  return operation == ABS ? fabs(left) : operation == ROUND ? rint(left) : operation == FLOOR ? floor(left) : ceil(left);
}

/** The numbers of one neuron, in an array [number][neuron]. */
template <typename Real>
struct Variables {
  Real* first;
  int neurons;

  __device__ Real& operator[](int number) const { return first[(long long) number * neurons]; }

  /** All threads of a warp follow the same instructions, so they branch together. */
  __device__ void run(const Program& program, const Real* constants) const {
#pragma unroll 1
    for (const Instruction* at = program.begin; at != program.end; at++) {
      const Instruction next = *at;
      const Real left = *(next.left < 0 ? constants + ~next.left : &(*this)[next.left]);
      const Real right = *(next.right < 0 ? constants + ~next.right : &(*this)[next.right]);
      (*this)[next.result] = apply(next.operation, left, right);
    }
  }
};
