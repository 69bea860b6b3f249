package io.entrain.recordings.synapse;

import static io.entrain.recordings.synapse.SynapseFiles.npz;
import static io.entrain.recordings.synapse.SynapseFiles.table;
import static io.entrain.recordings.synapse.SynapseFiles.texts;
import static io.entrain.recordings.synapse.SynapseFiles.vector;
import static io.entrain.recordings.synapse.SynapseFiles.withIds;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.entrain.attributes.AttributeTable;
import io.entrain.files.DataFileException;
import io.entrain.hdf5.FileHeader;
import io.entrain.hdf5.Hdf5Writer;
import io.entrain.network.EdgeList;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads lists of synapses for a network with a synaptic delay of 1.5 ms and two feed-forward neurons. */
class EdgeFileTest {
  private static final AttributeTable WITHOUT_IDS = AttributeTable.ofRows(7);

  @TempDir
  Path directory;

  private final List<String> notes = new ArrayList<>();

  private EdgeList read(Path file, String columns, AttributeTable neurons) {
    return SynapseFiles.read(file, columns, null).in(neurons, 2, 1.5, notes::add);
  }

  private EdgeList read(String lines, String columns) throws IOException {
    return read(table(directory, lines), columns, WITHOUT_IDS);
  }

  private EdgeList read(String lines) throws IOException {
    return read(lines, "");
  }

  private static void assertListed(EdgeList edges) {
    assertThat(edges.from()).containsExactly(6, 1);
    assertThat(edges.to()).containsExactly(2, 0);
    assertThat(edges.weights()).containsExactly(0.5, -1.5);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "from,to,weight\n7,3,0.5\n2,1,-1.5\n", "weight;pre;post\n0,5;7;3\n-1,5;2;1\n",
        "Source\tTarget\tnote\tWeight\n7\t3\tV1\t0.5\n\n2\t1\tV1\t-1.5", "pre,post,w/7,3,0.5/2,1,-1.5",
        ",presynaptic,postsynaptic,syn_weight/0,7.0,3.0,0.5/1,2.0,1.0,-1.5", "pre,post,strength,sign/7,3,0.5,1/2,1,1.5,-1",
        "pre,post,weight_ms,sign/7,3,0.5,exc/2,1,-1.5,inh", "pre,post,weight,delay/7,3,0.5,1.5/2,1,-1.5,1.5",
        "pre,post,weight,delay_s/7,3,0.5,0.0015/2,1,-1.5,0.0015", "pre_id,post_id,weight/6,2,0.5/1,0,-1.5",
        "pre_id,post_id,weight/7,3,0.5/2,1,-1.5"
      })
  void shouldReadTables(String text) throws IOException {
    assertListed(read(text));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "pre,post,area,weight/7,3,V1,0.5/2,1,V1,-1.5 | pre,post,weight", "pre,post,g (nS)/7,3,0.5/2,1,-1.5 | weight=g (nS)",
        "i,j,g,delay/6,2,0.5,3/1,0,-1.5,4 | from_index=i,to_index=j,weight=g", "from,to,weight/3,7,0.5/1,2,-1.5 | from=to,to=from,weight"
      })
  void shouldReadTheColumnsThatTheUserNames(String lines, String columns) throws IOException {
    assertListed(read(lines, columns));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "pre,post,syn_count/7,3,6 | | the column syn_count is not read | pre,post",
        "pre,post,weight_pA/7,3,6 | | the column weight_pA is not read | pre,post",
        "pre,post,w_s/7,3,6 | | the column w_s is not read | pre,post",
        "pre,post,weight,w,nt type/7,3,6,5,GABA | | the columns w, nt_type are not read | pre,post,weight",
        "pre,post,g,tau/7,3,6,5 | weight=g | the column tau is not read | pre,post,weight=g",
        "pre,post,weight,delay/7,3,6,15 | | has the delay 15 ms, but the network has synaptic_delay = 1.5 ms | pre,post,weight",
        "pre,post,delay/7,3,1.5/2,1,2 | | has delays from 1.5 to 2 | pre,post",
        "pre,post,sign/7,3,1 | | has signs, but no weights | pre,post",
        "pre,post,weight,sign/7,3,-1,1 | | line 2 has a positive sign and the weight -1.0 | pre,post,weight",
        "pre,post,weight,sign/7,3,1,0 | | line 2 has the sign '0' | pre,post,weight"
      })
  void shouldRefuseAColumnThatItCannotUseWithAChoiceThatWorks(String lines, String given, String cause, String choice) throws IOException {
    assertThatThrownBy(() -> read(lines, given == null ? "" : given)).hasMessageContaining(cause)
        .hasMessageMatching(".*`wiring_columns` " + choice + "([ ;].*)?");
    assertThat(read(lines, choice).from()).startsWith(6);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {"weight=x | no such column", "g | must be ROLE=g", "size=g | must be ROLE=g", "from=g,to=g | once"})
  void shouldRefuseAnImpossibleChoice(String columns, String rule) {
    assertThatThrownBy(() -> read("pre,post,g/7,3,6", columns)).hasMessageContaining(rule);
  }

  @Test
  void shouldRefuseAChoiceWithoutItsFile() {
    assertThatThrownBy(() -> SynapseSource.of("wiring", null, List.of("from,to"), null)).hasMessageContaining("but there is none");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "from,to/c,a/b,c | a b c", "pre_root_id,post_root_id/720575940600000003,720575940600000001/720575940600000002,720575940600000003 "
            + "| 720575940600000001 720575940600000002 720575940600000003",
        "pre,post/30,10.0/20,30 | 10 20 30", "pre,post/2,0/1,2 | 0 1 2", "pre_id,post_id/1,2/3,1 | 2 3 1", "pre,post/3,1/2,3 | 0 1 2",
        "pre_number,post_number/3,1/2,3 | 2 3 1", "pre_id,post_id/1.10,1.1/2,1.10 | 1.1 2 1.10"
      })
  void shouldFindNeuronsByTheirIdsOrNumbers(String lines, String ids) throws IOException {
    assertThat(texts(read(table(directory, lines), "", withIds(ids.split(" "))))).containsExactly("2>0", "1>2");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "from,to/c,a/b,x | a b c | line 3 names neuron x: must be in the column id", "from,to/b,a | a b a | is the id of several neurons",
        "pre,post/1,2/3,1 | 2 3 1 | does not say whether it has the numbers of the neurons or their ids",
        "pre_id,post_id/2,3 | | names neurons by ids, but the network has none", "pre,post/0,3 | | if the file counts from 0",
        "pre_id,post_number/1,3 | | in the same way"
      })
  void shouldRefuseNeuronsThatItCannotIdentify(String lines, String ids, String message) {
    assertThatThrownBy(() -> read(table(directory, lines), "", ids == null ? WITHOUT_IDS : withIds(ids.split(" "))))
        .hasMessageContaining(message);
  }

  @Test
  void shouldSaySoIfNumbersCouldAlsoBeIds() throws IOException {
    assertThat(texts(read(table(directory, "from,to/1,2"), "", withIds("0", "1", "2")))).containsExactly("0>1");
    assertThat(notes).singleElement().asString().contains("are read as numbers from 1");
  }

  @Test
  void shouldReadTheIdsOfFeedForwardNeurons() throws IOException {
    EdgeList edges = read("post_id,pre_id,weight_ms/0,input 1,0.5/0,0,2");
    assertThat(texts(edges)).containsExactly("8>0:0.5", "0>0:2");
    assertThat(edges.shape()).isEqualTo(new EdgeList.Shape(7, 9));
  }

  @Test
  void shouldGiveTheSameSynapsesForAnyIdsAndOrderOfColumns() throws IOException {
    Random random = new Random(1);
    for (int round = 0; round < 40; round++) {
      String prefix = List.of("", "n", "72057594060000000").get(round % 3);
      List<String> ids = IntStream.range(0, 7).mapToObj(neuron -> prefix + neuron).collect(Collectors.toList());
      Collections.shuffle(ids, random);
      List<List<String>> columns = new ArrayList<>(
          List.of(
              List.of("pre_id", ids.get(6), ids.get(1)), List.of("post_id", ids.get(2), ids.get(0)), List.of("w", "0.5", "1.5"),
              List.of("sign", "1", "-1"), List.of("delay", "1.5", "1.5"), List.of("comment", "x", "")));
      Collections.shuffle(columns, random);
      String lines = IntStream.range(0, 3).mapToObj(row -> columns.stream().map(column -> column.get(row)).collect(Collectors.joining(",")))
          .collect(Collectors.joining("/"));
      assertListed(read(table(directory, lines), "", withIds(ids.toArray(String[]::new))));
    }
  }

  @Test
  void shouldKnowTheLineOfEachSynapse() throws IOException {
    EdgeList edges = read("from,to\n7,3\n\n2,1\n");
    assertThat(edges.lines()).containsExactly(2, 4);
    assertThat(edges.weights()).isNull();
  }

  private Hdf5Writer listed() {
    return new Hdf5Writer(FileHeader.current("")).ints("edges/from", new int[] {7, 2}).ints("edges/to", new int[] {3, 1})
        .doubles("edges/weight", new double[] {0.5, -1.5});
  }

  private EdgeList read(Hdf5Writer writer, AttributeTable neurons) {
    Path file = directory.resolve("synapses.h5");
    writer.write(file);
    return read(file, "", neurons);
  }

  @Test
  void shouldReadArraysOfHdf5Files() {
    assertListed(read(listed().doubles("positions", new double[21], 7, 3), WITHOUT_IDS));
  }

  @Test
  void shouldRefuseArraysThatItCannotUse() {
    assertThatThrownBy(() -> read(listed().doubles("edges/tau", new double[2]), WITHOUT_IDS)).hasMessageContaining("edges_tau is not read");
    assertThatThrownBy(() -> read(listed().unit("edges/weight", "nS"), WITHOUT_IDS)).hasMessageContaining("edges_weight_nS is not read");
    assertThatThrownBy(() -> read(listed().doubles("edges/delay", new double[3]), WITHOUT_IDS)).hasMessageContaining("as many in each");
  }

  @Test
  void shouldReadAllDigitsOfIdsInArrays() {
    long first = 720_575_940_600_000_001L;
    Hdf5Writer writer = new Hdf5Writer(FileHeader.current("")).longs("pre", new long[] {first + 1}).longs("post", new long[] {first});
    assertThat(texts(read(writer, withIds(Long.toString(first), Long.toString(first + 1))))).containsExactly("1>0");
  }

  @Test
  void shouldReadArraysOfNumPy() throws IOException {
    assertListed(read(npz(directory, Map.of("from", vector(7, 2), "to", vector(3, 1), "weight", vector(0.5, -1.5))), "", WITHOUT_IDS));
  }

  @Test
  void shouldReadWhatItHasSavedWhateverTheIdsAre() throws IOException {
    assertListed(read(EdgeFile.save(read("from,to,weight/7,3,0.5/2,1,-1.5"), directory), "", withIds("7", "6", "5", "4", "3", "2", "1")));
  }

  @Test
  void shouldNameWhatIsWrong() {
    assertThatThrownBy(() -> read("from,weight\n1,2\n")).isInstanceOf(DataFileException.class)
        .hasMessageContaining("has the columns from, weight: one must be called to, with the numbers of neurons, from 1");
    assertThatThrownBy(() -> read("from,to\n1,2\n1.5,2\n")).hasMessageEndingWith("line 3 names neuron 1.5: must be a whole number");
    assertThatThrownBy(() -> read("from,to\n1,2\n3,x\n"))
        .hasMessageEndingWith("line 3 names neuron x: must be the number of a neuron, from 1, or be in a column id of neurons.csv");
    assertThatThrownBy(() -> read("from,to,weight/1,2,x")).hasMessageEndingWith("line 2 has the weight 'x': must be a number");
    assertThatThrownBy(() -> read("1,2,5/2,1,5/3,1,5/3,2,5")).hasMessageContaining("give its columns the names from, to and weight");
  }
}
