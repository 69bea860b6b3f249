package io.entrain.job;

/** What a job tells its listener while it runs, such as the result of one of its steps. */
public interface JobEvent {}
