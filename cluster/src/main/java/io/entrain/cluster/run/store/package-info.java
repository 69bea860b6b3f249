/**
 * Internal. The persistent state of runs. It is kept on a file system that all nodes share, so that a run survives the loss of any process.
 *
 * <p>Below the root, {@code .entrain/runs/} has one file per submitted run ({@link io.entrain.cluster.run.store.RunIndex}). In the data
 * directory of the run, {@code epochs/epoch-000007.json} names the process that claimed epoch 7 ({@link
 * io.entrain.cluster.run.store.EpochClaim}), and {@code epochs/epoch-000007-RUN.json} holds the last state of the run that was written
 * under this claim. {@code run.json} is a copy that is easy to find ({@link io.entrain.cluster.run.store.RunRecordStore}). The record with
 * the highest epoch is valid. A supervisor that was replaced without noticing it can write only to records with its own, lower number, and
 * these are ignored.
 */
@NullMarked
package io.entrain.cluster.run.store;

import org.jspecify.annotations.NullMarked;
