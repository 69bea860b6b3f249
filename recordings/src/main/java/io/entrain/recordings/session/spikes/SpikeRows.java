package io.entrain.recordings.session.spikes;

import io.entrain.attributes.AttributeTable;
import io.entrain.recordings.session.Trials;
import io.entrain.recordings.session.reading.Identifiers;
import io.entrain.recordings.session.reading.Layout;
import io.entrain.recordings.session.reading.Numbering;
import io.entrain.recordings.session.reading.ReadingLog;
import io.entrain.recordings.session.reading.ReadingOptions;
import io.entrain.recordings.session.reading.Role;
import io.entrain.recordings.session.storage.Descriptions;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * Settles the units, trials and clocks of spikes that each have a row, in a table or in arrays of equal length.
 *
 * @param descriptions what the other arrays of the file say of its units and trials
 */
public record SpikeRows(Descriptions descriptions, Numbering numbering, ReadingOptions options, ReadingLog log) {
  public Layout layout(LabelledSpikes all) throws IOException {
    AttributeTable named = descriptions.trials();
    Trials listed = options.trials().separate().orElseGet(() -> trials(named));
    Optional<BetweenTrials> between = BetweenTrials.of(all);
    boolean needNoTrial = between.filter(found -> found.areOnSessionClock(listed)).isPresent();
    LabelledSpikes spikes = between.map(found -> needNoTrial ? found.withoutTrials() : found.leftOut(log)).orElse(all);
    Identifiers given = needNoTrial ? options.ids().withTrial(List.of()) : options.ids();
    SpikeIds ids = new SpikeIds(spikes, listed, given);
    UnitLabels labels = described(spikes.units(ids, given, log), spikes.group() + spikes.unit().name());
    AttributeTable units = spikes.describe(labels, ids, log);
    Trials own = trials(named.rows() > 0 ? named : descriptions.unnamedTrials(units.rows()));
    SpikeLayout layout = SpikeLayout.ofSession(spikes.timesS(), labels.unitOfSpike(), units, own);
    if (needNoTrial) {
      log.use(all.group() + between.get().trial().name(), Role.SPIKE_TRIALS);
      if (listed.count() + own.count() == 0) {
        LabelledSpikes inTrials = between.get().inTrials();
        layout = withEvents(layout, trials(inTrials.describe(CompositeKey.trials(inTrials.trialParts(options.ids())), log)));
      }
    } else if (!ids.trialParts().equals(spikes.trial().stream().toList()) || spikes.hasNamedTrials()) {
      layout = inNamedTrials(layout, spikes, ids.trialParts(), listed);
    } else if (spikes.trial().isPresent() && (ids.clockParts().isEmpty() || !spikes.isOnClockOf(listed))) {
      layout = inNumberedTrials(layout, spikes, spikes.trial().get());
    }
    if (layout.clock() != SpikeLayout.Clock.SESSION || ids.clockParts().stream().noneMatch(ids::dividesUnits)) {
      return layout;
    }
    ids.clockParts().forEach(column -> log.use(spikes.group() + column.name(), Role.SPIKE_TRIALS));
    log.note(
        "the values of " + String.join(" and ", SpikeIds.names(ids.clockParts()))
            + " are blocks of the same units, each with its own clock");
    log.markTrialsJoined();
    return BlockLayout.of(layout.with(listed), ids.clockParts());
  }

  /** Returns the units with what other arrays say of them, and with those that do not fire. {@code what}: the array with the labels. */
  public UnitLabels described(UnitLabels labels, String what) throws IOException {
    UnitLabels all = labels.described(descriptions.units(labels.units().rows(), true), what, numbering);
    return new UnitLabels(all.unitOfSpike(), descriptions.withFields(all.units(), false));
  }

  private Trials trials(AttributeTable table) {
    return Trials.of(table, options.trialUnit());
  }

  /** On the clock of the session, the trials that the rows describe are of use only if they have the event of the alignment. */
  private SpikeLayout withEvents(SpikeLayout session, Trials described) {
    return described.table().has(options.ids().alignment()) ? session.with(described) : session;
  }

  /** Trials that need more than a number to name them are looked up in their table. If it lacks the columns, they are in its order. */
  private SpikeLayout inNamedTrials(SpikeLayout session, LabelledSpikes spikes, List<SpikeLabels> parts, Trials listed) {
    Trials ordered = listed.describing(listed.count());
    Optional<int[]> rows = CompositeKey.rowsIn(ordered.table(), parts);
    TrialNames names = rows.map(found -> new TrialNames(found, ordered.table())).orElseGet(() -> CompositeKey.trials(parts));
    AttributeTable described = spikes.describe(names, log);
    SpikeLayout layout = inTrials(session, rows.isPresent() ? ordered.withTable(described) : trials(described), names);
    log.markTrialsJoined();
    if (rows.isPresent() || listed.count() == 0) {
      return layout;
    }
    return layout.with(layout.clock() == SpikeLayout.Clock.SESSION ? listed : listed.describing(described.rows()));
  }

  private SpikeLayout inNumberedTrials(SpikeLayout session, LabelledSpikes spikes, SpikeLabels numbers) {
    Trials own = session.trials();
    TrialNames names =
        TrialNames.of(spikes.group() + numbers.name(), numbers.numbers(), own.table(), numbering, options.trials().numbers());
    if (own.count() > 0) {
      return inTrials(session, own, names);
    }
    Trials described = trials(spikes.describe(names, log));
    if (TrialSpans.of(spikes.timesS(), SpikeLabels.ofCodes("", names.trialOfSpike(), described.count())).followEachOther()) {
      return withEvents(session, described);
    }
    // The times of a separate table of trials have priority.
    AttributeTable withoutTimes = described.table().without(Trials.START).without(Trials.STOP);
    return inTrials(session, options.trials().separate().isPresent() ? described.withTable(withoutTimes) : described, names);
  }

  private static SpikeLayout inTrials(SpikeLayout session, Trials trials, TrialNames names) {
    return SpikeLayout.ofTrials(session.timesS(), session.unitOfSpike(), session.units(), trials, names.trialOfSpike());
  }
}
