"""The teachers of docs/explanation/validation.md. In all, a cue tells one of two sides."""

from typing import Callable, Sequence

import numpy as np

from network import BEGIN_MS, ROW_MS, WINDOW_MS, Array, Network

UNITS_PER_AREA = 75
A, B, C = 0, 1, 2
Course = Callable[[Array], Array]


def ornstein_uhlenbeck(random: np.random.Generator, rows: int, tau_ms: float) -> Array:
    """Noise with the variance 1."""
    decay = np.exp(-ROW_MS / tau_ms)
    values = random.normal(size=rows)
    for row in range(1, rows):
        values[row] = decay * values[row - 1] + np.sqrt(1 - decay**2) * values[row]
    return values


def onset(ms: Array) -> Array:
    return np.asarray((ms > 0) * (0.7 + np.exp(-abs(ms) / 150)))


def add_cue(network: Network, receivers: Array, mean: float, spread: float, selectivity: float) -> None:
    """An onset response that decays to a plateau, and a ramp whose sign is the side."""
    receivers = receivers & network.is_excitatory
    network.add_input(receivers * (mean + spread * network.normal()), lambda _, side, ms: onset(ms))
    network.add_input(receivers * selectivity * network.normal(), lambda _, side, ms: side * np.clip(ms / 300, 0, 1))


def with_arousal(network: Network, size: float) -> Network:
    """Adds slow arousal, and a movement whose time and vigour vary between trials. Both areas receive them, and no electrode sees them."""
    def movement(random: np.random.Generator, side: int, ms: Array) -> Array:
        return np.asarray(random.gamma(6, 1 / 6) * np.exp(-0.5 * ((ms - random.normal(700, 120)) / 120) ** 2))

    gain = size * network.is_excitatory
    network.add_input(gain * (1 + 0.7 * network.normal()), lambda random, side, ms: ornstein_uhlenbeck(random, len(ms), 1000))
    network.add_input(gain * (1 + 2 * network.normal()), movement)
    return network


def attractor(seed: int) -> Network:
    """After Wang (2002), Neuron 36:955, but smaller, sparser, and with stronger pools. Two pools of A remember the cue; B reads them."""
    size, pool = 480, 72
    network = Network(seed, size)
    network.conductances = True
    network.local_delay = 0.5
    external = network.by_type(2.1 / 25, 1.62 / 20) * 2
    network.cell.update(
        rest=network.by_type(-70.8, -70) + 0.4 * network.normal(), threshold=-50.0, reset=-55.0, refractory=network.by_type(2, 1),
        background=2.4 * external, background_noise=np.sqrt(4.8) * external, nmda=network.by_type(1.65, 1.625))
    onto_excitatory, onto_inhibitory = 6.4, 6.4
    pools = [np.split(network.excitatory(area), [pool, 2 * pool]) for area in (A, B)]
    for area, within in ((A, 2.3), (B, 1.4)):
        between = 1 - (within - 1) * pool / (size - pool)
        inhibitory = network.inhibitory(area)
        for sources in pools[area]:
            share = len(sources) / size
            for index, targets in enumerate(pools[area]):
                factor = 1 if index == 2 else within if targets is sources else between
                network.connect(sources, targets, len(sources) // 2, onto_excitatory * share * factor, 0.3)
            network.connect(sources, inhibitory, len(sources) // 2, onto_inhibitory * share, 0.3)
        network.connect(inhibitory, network.excitatory(area), len(inhibitory) // 2, 104, 0.3)
        network.connect(inhibitory, inhibitory, len(inhibitory) // 2, 100, 0.3)
    for index, preferred in ((0, 1), (1, -1)):
        network.connect(pools[A][index], pools[B][index], pool // 2, 0.576 * network.random.uniform(0.6, 1.4, pool), 0.3)
        network.cell["rest"][pools[B][index]] -= 0.8
        network.add_input(
            np.isin(np.arange(network.size), pools[A][index]) * network.random.uniform(1.7, 3.1, network.size), cue_pulse(preferred))
    return network.record(UNITS_PER_AREA, UNITS_PER_AREA)


def cue_pulse(preferred: int) -> Callable[[np.random.Generator, int, Array], Array]:
    return lambda _, side, ms: (side == preferred) * ((ms > 0) & (ms < 400))


def balanced(seed: int, size: int = 800, connected: bool = True) -> Network:
    """After Brunel (2000), J. Comput. Neurosci. 8:183. Excitation alone would run away, and inhibition holds it. A drives B."""
    network = Network(seed, size)
    network.cell.update(rest=network.by_type(17, 13.5) + network.normal(), noise=4.0)
    network.synaptic_tau = (3.0, 3.0)
    network.local_delay = network.random.uniform(1, 3, network.size)
    network.drive = 1.5
    for area in (A, B):
        excitatory, inhibitory = network.excitatory(area), network.inhibitory(area)
        network.connect(excitatory, excitatory, 80, 720, 0.5)
        network.connect(excitatory, inhibitory, 80, 560, 0.5)
        network.connect(inhibitory, excitatory, 40, 1120, 0.5)
        network.connect(inhibitory, inhibitory, 40, 560, 0.5)
    if connected:
        network.connect(network.excitatory(A), network.excitatory(B), 40, 280 * network.random.uniform(0.2, 1.8, size), 0.5)
        network.connect(network.excitatory(A), network.inhibitory(B), 40, 120, 0.5)
        network.cell["rest"] -= (network.area == B) * network.by_type(2, 0.8)
    add_cue(network, (network.area == A) | (not connected), 1.2, 1, 1.5)
    return network.record(UNITS_PER_AREA, UNITS_PER_AREA)


def cortex(seed: int, size: int = 120, areas: int = 2) -> Network:
    """Unconnected areas with slow axons. Excitatory neurons adapt, and half of them burst. A tenth of the spikes is sorted wrongly."""
    network = Network(seed, size, areas)
    random = network.random
    bursting = network.is_excitatory & (random.random(network.size) < 0.5)
    network.cell.update(
        rest=network.by_type(14, 11) + network.normal(), noise=5.0, adaptation=network.is_excitatory * random.uniform(1, 3, network.size),
        burst=bursting * random.uniform(50, 75, network.size))
    network.synaptic_tau = (5.0, 10.0)
    network.remote_delay = random.uniform(8, 20, network.size)
    network.missorted = 0.1
    network.drive = 3
    for area in range(areas):
        excitatory, inhibitory = network.excitatory(area), network.inhibitory(area)
        network.connect(excitatory, excitatory, 12, 96, 0.7)
        network.connect(excitatory, inhibitory, 24, 240, 0.7)
        network.connect(inhibitory, excitatory, 12, 288, 0.7)
        network.connect(inhibitory, inhibitory, 12, 120, 0.7)
    return network


def project(network: Network, source: int, target: int, strength: float = 1, onto_inhibitory: float = 100) -> None:
    receivers = network.excitatory(target)
    network.connect(network.excitatory(source), receivers, 20, strength * 400 * network.random.uniform(0.3, 1.7, len(receivers)), 0.7)
    network.connect(network.excitatory(source), network.inhibitory(target), 20, onto_inhibitory, 0.7)
    network.cell["rest"][receivers] -= 3 * strength


def inhibit(network: Network, source: int, target: int, strength: float = 1) -> None:
    network.connect(network.inhibitory(source), network.excitatory(target), 12, 400 * strength, 0.7)
    network.cell["rest"][network.excitatory(target)] += 3 * strength


def relay(seed: int, size: int = 120, forward: float = 1, backward: float = 0, units: Sequence[int] = (UNITS_PER_AREA,) * 2) -> Network:
    network = cortex(seed, size)
    for source, target, strength in ((A, B, forward), (B, A, backward)):
        if strength:
            project(network, source, target, strength, 100 * strength)
    add_cue(network, (network.area == A) | (forward == backward), 2, 2, 2.5)
    return network.record(*units)


def three_areas(seed: int, source_of_c: int, units: Sequence[int] = (50, 50, 50)) -> Network:
    """A drives B. C is driven by B, in a chain, or by A, 20 ms later than B is."""
    network = cortex(seed, 80, 3)
    project(network, A, B)
    project(network, source_of_c, C)
    if source_of_c == A:
        network.remote_delay = network.random.uniform(2, 6, network.size)
        network.extra_delay[C] = 20
    add_cue(network, network.area == A, 2, 2, 2.5)
    return network.record(*units)


def inhibiting(seed: int, directly: bool) -> Network:
    """A inhibits B: through the inhibitory neurons of B, or by its own."""
    network = cortex(seed)
    if directly:
        inhibit(network, A, B)
    else:
        project(network, A, B, 0.1, 400)
    add_cue(network, network.area == A, 2, 2, 2.5)
    return network.record(UNITS_PER_AREA, UNITS_PER_AREA)


def add_delayed_input(network: Network, currents: Array, draw: Callable[[np.random.Generator, int], Course], delay_ms: float) -> None:
    """Adds a signal that reaches the excitatory neurons of A, and those of B later. It has another time course in each trial."""
    def signals(random: np.random.Generator, side: int, ms: Array) -> Array:
        course = draw(random, side)
        return np.vstack([course(ms), course(ms - delay_ms)])

    network.add_input(np.vstack([currents * network.is_excitatory * (network.area == area) for area in (A, B)]), signals)


def latency(seed: int) -> Network:
    """The areas are not connected. Both respond to a stimulus of 300 ms whose latency varies between trials."""
    def stimulus(random: np.random.Generator, side: int) -> Course:
        start = random.normal(450, 40)
        return lambda ms: np.asarray((1 + 0.3 * side) * onset(ms - start) * (ms < start + 300))

    network = cortex(seed)
    add_delayed_input(network, 3 + 2 * network.normal(), stimulus, 30)
    return network.record(UNITS_PER_AREA, UNITS_PER_AREA)


def rhythm(seed: int, carries_cue: bool) -> Network:
    """The areas are not connected. They share a rhythm of about 8 Hz, and the cue takes the same path or one of its own."""
    def wave(random: np.random.Generator, side: int) -> Course:
        phase, radians_per_ms = random.uniform(0, 2 * np.pi), 2 * np.pi * random.normal(8, 1) / 1000
        return lambda ms: np.asarray(np.sin(phase + radians_per_ms * ms) + carries_cue * (1 + 0.5 * side) * onset(ms))

    network = cortex(seed)
    if not carries_cue:
        add_cue(network, network.area >= A, 2, 2, 2.5)
    add_delayed_input(network, 1.5 + 0.75 * network.normal(), wave, 20)
    return network.record(UNITS_PER_AREA, UNITS_PER_AREA)


def hidden_driver(seed: int) -> Network:
    """The areas are not connected. A fast signal that nobody records reaches A, and B 20 ms later."""
    def signals(random: np.random.Generator, side: int, ms: Array) -> Array:
        signal = ornstein_uhlenbeck(random, len(ms) + 2, 30)
        return np.vstack([signal[2:], signal[:-2]])

    network = relay(seed, forward=0)
    currents = 1.2 * network.is_excitatory * (1 + 0.5 * network.normal())
    network.add_input(np.vstack([currents * (network.area == area) for area in (A, B)]), signals)
    return network


def own_equations(seed: int) -> Network:
    """The neurons of Entrain, with slow excitation, all recorded. A remembers the cue, and B reads it and sends a little back."""
    network = Network(seed, 80)
    network.cell.update(
        tau=network.by_type(12, 8), rest=network.by_type(0.08, -0.12) + 0.12 * network.normal(), threshold=1.0, reset=0.0, noise=0.65)
    network.synaptic_tau = (100.0, 15.0)
    network.local_delay = network.remote_delay = 0.5
    network.drive = 0.15
    side = np.resize([-1, 1], network.size) * network.random.uniform(0.3, 1.6, network.size)
    ramp = network.normal()
    same_side, same_ramp = np.outer(side, side), np.outer(ramp, ramp)
    a, b = network.excitatory(A), network.excitatory(B)
    network.connect(a, a, 24, 15, 0.5, 1 + 2.5 * same_side + np.outer(side, ramp) + 0.9 * same_ramp)
    network.connect(b, b, 24, 9, 0.5, 1 + 0.6 * same_side + 0.4 * same_ramp)
    network.connect(a, b, 24, 14, 0.5, 1 + 1.2 * same_side + 0.5 * same_ramp)
    network.connect(b, a, 24, 1.35, 0.5)
    network.connect(a, network.inhibitory(B), 24, 5, 0.5)
    for area in (A, B):
        network.connect(network.excitatory(area), network.inhibitory(area), 40, 28, 0.5)
        network.connect(network.inhibitory(area), network.excitatory(area), 10, 30, 0.5)
        network.connect(network.inhibitory(area), network.inhibitory(area), 10, 12, 0.5)
    in_a = network.area == A
    network.add_input(in_a * network.is_excitatory * (0.3 * side + 0.1 * network.normal()), lambda _, cue, ms: cue * (abs(ms - 150) < 150))
    network.add_input(in_a * 0.12 * abs(network.normal()), lambda _, cue, ms: abs(ms - 150) < 150)
    return network


def several_signals(seed: int) -> Network:
    """The areas are not connected. Four fast signals, each with a mean response of its own, reach A, and B 20 ms later."""
    def signal(number: int) -> Callable[[np.random.Generator, int], Course]:
        def draw(random: np.random.Generator, side: int) -> Course:
            times = np.arange(BEGIN_MS - 2 * ROW_MS, WINDOW_MS[1], ROW_MS) + ROW_MS / 2
            response = (1.5 + 0.75 * side * (-1) ** number) * np.exp(-0.5 * ((times - 150 - 250 * number) / 150) ** 2)
            values = response + ornstein_uhlenbeck(random, len(times), 10)
            return lambda ms: np.interp(ms, times, values)

        return draw

    network = cortex(seed)
    for number in range(4):
        add_delayed_input(network, 0.4 + 1.2 * network.normal(), signal(number), 20)
    return network.record(UNITS_PER_AREA, UNITS_PER_AREA)


def mixed(seed: int) -> Network:
    """The seed draws the projections in both directions, the shared input, and the sizes of the areas and of the recording."""
    choose = np.random.default_rng([seed, 2])
    network = cortex(seed, int(choose.choice([120, 400, 400])))
    forward, backward = choose.choice(["none", "exciting", "onto inhibitory", "inhibiting"], 2, p=[0.3, 0.4, 0.15, 0.15])
    for source, target, projection in ((A, B, forward), (B, A, backward)):
        strength = choose.uniform(0.3, 1)
        if projection == "exciting":
            strength *= 0.6 if forward == backward else 1  # a stronger loop would run away
            project(network, source, target, strength, 100 * strength)
        elif projection == "onto inhibitory":
            project(network, source, target, 0.05, 500 * strength)
        elif projection == "inhibiting":
            inhibit(network, source, target, strength)
    add_cue(network, (network.area == A) | (choose.random() < 0.6), 2, 2, 2.5)
    with_arousal(network, choose.uniform(0.3, 1.2))
    if choose.random() < 0.5:
        tau_ms, delay_ms = choose.uniform(30, 100), ROW_MS * choose.integers(-2, 3)

        def fluctuation(random: np.random.Generator, _: int) -> Course:
            times = np.arange(BEGIN_MS - 2 * ROW_MS, WINDOW_MS[1] + 2 * ROW_MS, ROW_MS) + ROW_MS / 2
            values = ornstein_uhlenbeck(random, len(times), tau_ms)
            return lambda ms: np.interp(ms, times, values)

        add_delayed_input(network, choose.uniform(0.5, 1.2) * (1 + 0.7 * network.normal()), fluctuation, delay_ms)
    network.trials = int(choose.choice([100, 200, 300]))
    return network.record(*map(int, choose.choice([15, 30, 60], 2)))


TEACHERS: dict[str, Callable[[int], Network]] = {
    "own-equations": own_equations,
    "relay-full": lambda seed: relay(seed, size=60),
    "relay": relay,
    "relay-sparse": lambda seed: relay(seed, size=800),
    "relay-aroused": lambda seed: with_arousal(relay(seed), 0.5),
    "mutual": lambda seed: relay(seed, forward=0.5, backward=0.5),
    "attractor": attractor,
    "balanced": balanced,
    "apart": lambda seed: with_arousal(balanced(seed, size=400, connected=False), 0.3),
    "apart-strong": lambda seed: with_arousal(relay(seed, forward=0), 0.6),
    "hidden-driver": hidden_driver,
    "chain": lambda seed: three_areas(seed, B),
    "hidden-middle": lambda seed: three_areas(seed, B, (50, 0, 50)),
    "fork": lambda seed: three_areas(seed, A),
    "hidden-fork": lambda seed: three_areas(seed, A, (0, 50, 50)),
    "inhibiting": lambda seed: inhibiting(seed, directly=False),
    "suppressing": lambda seed: inhibiting(seed, directly=True),
    "few-units": lambda seed: relay(seed, size=800, units=(15, 100)),
    "latency": latency,
    "rhythm": lambda seed: rhythm(seed, carries_cue=False),
    "rhythm-cue": lambda seed: rhythm(seed, carries_cue=True),
    "several-signals": several_signals,
    "mixed": mixed,
}
