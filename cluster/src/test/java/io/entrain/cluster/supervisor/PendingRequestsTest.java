package io.entrain.cluster.supervisor;

import static org.assertj.core.api.Assertions.assertThat;

import io.entrain.cluster.run.RunState;
import io.entrain.cluster.run.operation.OperationKind;
import io.entrain.cluster.supervisor.TrainingEvent.Answered;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PendingRequestsTest {
  private final List<TrainingEvent> events = new ArrayList<>();
  private final PendingRequests requests = new PendingRequests(events::add);

  @Test
  void shouldAnswerAllOperationsOfAKindOnce() {
    requests.add(OperationKind.CHECKPOINT, "1");
    requests.add(OperationKind.PAUSE, "2");
    requests.add(OperationKind.CHECKPOINT, "3");
    requests.answer(OperationKind.CHECKPOINT, true, "saved");
    requests.answer(OperationKind.CHECKPOINT, true, "saved again");
    assertThat(events).containsExactly(new Answered("1", true, "saved"), new Answered("3", true, "saved"));
    assertThat(requests.pending(OperationKind.CHECKPOINT)).isFalse();
    assertThat(requests.pending(OperationKind.PAUSE)).isTrue();
  }

  @ParameterizedTest
  @CsvSource({"RESUME, false", "PAUSE, true"})
  void shouldEndOnlyAResumeThatChangesNothing(OperationKind kind, boolean pending) {
    requests.add(kind, "1");
    requests.answerAlreadyDone("1", RunState.RUNNING);
    assertThat(requests.pending(kind)).isEqualTo(pending);
  }

  @ParameterizedTest
  @CsvSource({
    "STOP, STOPPED, true", "STOP, COMPLETED, true", "STOP, CANCELLED, false", "STOP, FAILED, false", "CANCEL, CANCELLED, true",
    "CANCEL, COMPLETED, false", "CHECKPOINT, COMPLETED, false", "PAUSE, STOPPED, false", "RESUME, STOPPED, false"
  })
  void shouldSucceedAtTheEndOnlyIfItAskedForThisEnd(OperationKind kind, RunState end, boolean done) {
    requests.add(kind, "1");
    requests.answerEnd(end);
    assertThat(events).containsExactly(new Answered("1", done, "the run is " + end));
  }
}
