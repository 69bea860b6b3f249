import io.entrain.ConvertOptions;
import io.entrain.Entrain;
import io.entrain.FitOptions;
import io.entrain.FitResult;
import io.entrain.Perturbation;
import io.entrain.PerturbationEffect;
import java.nio.file.Path;

/**
 * Fits a network to a recording whose trials have the columns {@code go_cue} and {@code side}, and silences some of its neurons. Arguments:
 * the recording, the converted file to write, the data directory, the largest number of loops.
 */
public final class FitRecording {
  private FitRecording() {}

  public static void main(String[] args) {
    Path source = Path.of(args[0]);
    Path recording = Path.of(args[1]);
    Path directory = Path.of(args[2]);
    int loops = Integer.parseInt(args[3]);

    Entrain.convert(source, recording, ConvertOptions.defaults().align("go_cue").window(-0.1, 0.4).by("side").folds(2));
    FitResult fit = Entrain.fit(directory, recording, FitOptions.defaults().seed(1).loops(loops));
    System.out.println(fit.comparison().orElseThrow().score());
    PerturbationEffect effect = fit.network().perturb(Perturbation.silence("25%"));
    effect.verdicts().forEach(System.out::println);
    System.out.println(effect);
    System.out.println("wrote " + fit.network().report());
  }
}
