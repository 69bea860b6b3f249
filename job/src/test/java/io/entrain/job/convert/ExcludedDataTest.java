package io.entrain.job.convert;

import static io.entrain.job.SyntheticSessions.TUNED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.ConversionResult;
import io.entrain.ConvertOptions;
import io.entrain.Entrain;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.job.SyntheticSessions;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What a source or a filter excludes is left out, and a filter that cannot be meant is refused. */
class ExcludedDataTest {
  private static final Path FORMS = Path.of("../recordings/src/test/resources/recordings/forms");

  private final Path folder;
  private final SyntheticSessions data;

  ExcludedDataTest(@TempDir Path folder) {
    this.folder = folder;
    data = new SyntheticSessions(folder);
  }

  private List<String> ids(Path source, ConvertOptions options) {
    return Entrain.convert(source, folder.resolve("converted.h5"), options).neurons().texts("id");
  }

  @ParameterizedTest
  @CsvSource({"suite2p, iscell, 0", "caiman.hdf5, accepted, 0", "regions.nwb, iscell, 0 2"})
  void shouldLeaveOutRejectedRegionsUnlessTheFilterNamesTheirColumn(String source, String column, String cells) {
    ConvertOptions options = ConvertOptions.defaults().meanRate(2).samplingRate(10).bin(0.1);
    assertThat(ids(FORMS.resolve(source), options)).containsExactly(cells.split(" "));
    assertThat(ids(FORMS.resolve(source), options.keepUnits(column + " >= 0"))).contains("1");
  }

  @Test
  void shouldFindTheDecisionsOfSuite2pBesideTracesInAnyFile() {
    Path file = folder.resolve("cells.h5");
    new Hdf5Writer(FileHeader.current("")).array("deconvolved", new double[][] {{1, 0, 0}, {0, 1, 0}, {0, 0, 1}, {0, 0, 0}})
        .array("iscell", new double[][] {{1, 0.9}, {0, 0.1}, {1, 0.8}}).write(file);
    ConvertOptions options = ConvertOptions.defaults().dataset("deconvolved").axes("time,unit").meanRate(2).samplingRate(10).bin(0.1);
    assertThat(ids(file, options)).containsExactly("0", "2");
  }

  @ParameterizedTest
  @CsvSource({"status, accepted, rejected", "quality, good, Artifact", "valid_roi, True, False", "Rejected, 0, 1"})
  void shouldLeaveOutUnitsThatAColumnRejects(String column, String good, String bad) {
    List<String> rows = SyntheticSessions.spikes(1, 2, 10, TUNED, "left").stream()
        .map(spike -> spike + "," + (spike.startsWith("0") ? bad : good)).toList();
    assertThat(ids(data.table("spikes", "unit,time," + column, rows), ConvertOptions.defaults())).containsExactly("1");
  }

  @ParameterizedTest
  @CsvSource({"TimeStamp, Electrode, Unit, 255", "ts, chan, sortcode, 31"})
  void shouldLeaveOutTheNoiseOfRecordingSystems(String time, String electrode, String unit, int noise) {
    Path file = folder.resolve("spikes.h5");
    new Hdf5Writer(FileHeader.current("")).doubles(time, IntStream.range(0, 400).mapToDouble(spike -> spike * 0.01237).toArray())
        .ints(electrode, IntStream.range(0, 400).map(spike -> 1 + spike % 2).toArray())
        .ints(unit, IntStream.range(0, 400).map(spike -> spike % 4 < 2 ? 1 : noise).toArray()).write(file);
    assertThat(ids(file, ConvertOptions.defaults())).containsExactly("1-1", "2-1");
  }

  @Test
  void shouldRefuseATextThatNoTrialHas() {
    data.session("a", 2, 12, TUNED, "left", "right");
    assertThatThrownBy(() -> data.alone("a", ConvertOptions.defaults().keepTrials("side != 'Left'")))
        .hasMessageContaining("--keep-trials side != 'Left': no row has 'Left' in side; its values are 'left', 'right'");
  }

  @Test
  void shouldRefuseATextOnlyIfNoSessionHasIt() {
    String[] sessions = {data.session("a", 2, 12, TUNED, "left", "right"), data.session("b", 2, 12, TUNED, "left", "none")};
    ConversionResult pooled =
        data.pooled(ConvertOptions.defaults().keepTrials("side != 'none'").keepUnits("animal != 'mouse-a'"), sessions);
    assertThat(pooled.neurons().texts("id")).containsExactly("b/0", "b/1");
    assertThatThrownBy(() -> data.pooled(ConvertOptions.defaults().keepTrials("side != 'up'"), sessions))
        .hasMessageEndingWith("no row has 'up' in side; its values are 'left', 'right', 'none'");
    assertThatThrownBy(() -> data.pooled(ConvertOptions.defaults().keepUnits("rate > 0 && animal == 'rat'"), sessions))
        .hasMessageEndingWith("no row has 'rat' in animal; its values are 'mouse-a', 'mouse-b'");
  }
}
