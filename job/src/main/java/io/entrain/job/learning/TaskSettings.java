package io.entrain.job.learning;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.entrain.files.Json;
import io.entrain.files.Sha256;
import io.entrain.fit.teacher.Recurrence;
import io.entrain.fit.teacher.TeacherDesign;
import io.entrain.recordings.TrialArray;
import io.entrain.request.TrainTaskRequest;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/**
 * All that the result of a training depends on. The components are named as the options.
 *
 * @param inputs a checksum of the array, as are {@code outputs} and {@code heldOut}
 * @param step ms
 */
public record TaskSettings(
    String inputs, String outputs, int step, boolean dale, long seed, int neurons, int batches, String heldOut, String choice,
    List<String> inputNames, List<String> outputNames) {

  static TaskSettings of(TrainTaskRequest request, TaskData data, long seed) {
    int batches = Objects.requireNonNullElse(request.batches, TeacherDesign.of(seed, request.neurons, Recurrence.FREE).batches());
    return new TaskSettings(
        checksum(data.inputs()), checksum(data.wanted()), request.stepMs(), request.dale, seed, request.neurons, batches,
        Sha256.fingerprint(Arrays.toString(data.heldOut())), data.choice().name().toLowerCase(Locale.ROOT), data.inputNames(),
        data.outputNames());
  }

  private static String checksum(TrialArray array) {
    return Sha256.fingerprint(array.shape() + Sha256.fingerprint(array.trials()));
  }

  /** The options in which other settings differ, between backticks. */
  List<String> differences(TaskSettings other) {
    ObjectNode others = Json.of(other);
    return Json.of(this).propertyStream().filter(field -> !field.getValue().equals(others.get(field.getKey()))).map(Map.Entry::getKey)
        .map(name -> "`" + name + "`").toList();
  }

  TeacherDesign design() {
    return TeacherDesign.of(seed, neurons, dale ? Recurrence.DALE : Recurrence.FREE).withBatches(batches);
  }

  /** A shorter training of the control would credit recurrence with too much. */
  TeacherDesign control() {
    return TeacherDesign.of(seed, neurons, Recurrence.NONE).withBatches(batches);
  }
}
