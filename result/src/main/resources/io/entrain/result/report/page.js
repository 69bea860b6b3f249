"use strict";
/** All results of a data directory, as far as it has them. */
const Page = () => {
  const [chosen, setChosen] = useState(data.test?.traces.neurons[0]?.neuron);
  const choose = neuron => {
    setChosen(neuron);
    document.getElementById("activity").scrollIntoView();
  };
  /** The part of the address after # is for the token. */
  const go = (event, id) => {
    event.preventDefault();
    const section = document.getElementById(id);
    section.scrollIntoView();
    section.tabIndex = -1;
    section.focus({ preventScroll: true });
  };
  const { test, comparison } = data;
  const training = [
    data.curve && ["learning", "Learning", html`<${Learning} />`],
    test?.neurons && ["neurons", "Neurons", html`<${Neurons} chosen=${chosen} choose=${choose} />`],
  ];
  const activity = test?.traces.neurons.length > 0 && ["activity", "Activity", html`<${Activity} chosen=${chosen} choose=${setChosen} />`];
  const results = [
    ...singleTrialSections(),
    data.readout && ["readout", data.readout.of_task ? "Trials" : "Decoder", html`<${SimulatedTrials} />`],
    test?.responses && ["examples", "Examples", html`<${Examples} />`],
    currentFit() && ["verdicts", "Checks", html`<${Verdicts} />`],
    (data.perturbations || data.scans_and_screens) && ["perturbations", "Perturbations", html`<${Perturbations} />`],
    data.stimulations && ["stimulations", "Stimulations", html`<${Stimulations} />`],
    !test?.responses && activity,
    test?.trajectories && ["trajectories", "Trajectories", html`<${Trajectories} />`],
    test?.weights && ["weights", "Weights", html`<${Weights} />`],
    data.variability && ["variability", "Variability", html`<${Variability} />`],
    data.sessions && ["sessions", "Sessions", html`<${GroupScores} id="sessions" kind="session" />`],
    data.areas?.name && ["areas", "Areas", html`<${GroupScores} id="areas" kind="area" />`],
    data.methods && ["methods", "Methods", html`<${Methods} />`],
  ];
  const population = test?.population && ["population", "Population", html`<${Population} />`];
  // If there is a recording to compare with, the fit to the training targets is only a diagnostic.
  const sections = [
    ...(comparison ? [...results, ["training", "Training targets", html`<${TrainingScore} />`], population, ...training,
      test?.responses && activity]
      : data.single_trials ? [...results, ...training] : [...training, ...results, population, test?.responses && activity]),
    data.curve && ["time", "Time", html`<${Time} />`],
    data.checkpoints && ["checkpoints", "Checkpoints", html`<${Checkpoints} />`],
    ["parameters", "Parameters", html`<${Parameters} />`],
    data.events?.length > 0 && ["events", "Events", html`<${Events} />`],
    ["repeat", "Repeat and cite", html`<${Repeat} />`],
  ].filter(Boolean);
  return html`<h1>${data.name}</h1>
    <p class="soft">${data.neurons} neurons${data.hidden ? ` (${data.hidden} of them hidden)` : ""}${
      data.feed_forward ? ` and ${data.feed_forward} feed-forward neurons` : ""}, ${data.program}</p>
    <nav aria-label="Sections">${sections.map(([id, title]) => html`<a href=${"#" + id} onClick=${event => go(event, id)}>${title}</a>`)}</nav>
    ${data.in_study && html`<p class="problem">This is one fit of a cross-validation, and the others may disagree.
      The report of the directory above shows all of them.</p>`}
    <${NotCurrent} /><${Imaging} />
    ${data.task ? html`<${TaskScore} />`
    : data.single_trials ? html`<${SignalScore} answer=${data.fit?.document.answer} score=${data.fit?.signals} /><${MissingTrials} />`
    : html`${!comparison && html`<${Conclusion} />`}<${comparison ? Score : TrainingScore} />`}
    ${sections.map(([, , section]) => section)}`;
};
