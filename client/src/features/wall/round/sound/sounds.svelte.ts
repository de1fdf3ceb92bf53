export const SOUND_KEY = 's';

export type Sound = 'stroke' | 'cut' | 'heal' | 'drop' | 'right';

/** Notes are played one after the other, in hertz. Each glides to `glide` times its pitch. Times are in seconds. */
type Recipe = {
  readonly wave: OscillatorType;
  readonly notes: readonly number[];
  readonly glide: number;
  readonly length: number;
  readonly volume: number;
  /** The least time between two of them, however many students tap. */
  readonly rest: number;
};

const RECIPES: Readonly<Record<Sound, Recipe>> = {
  stroke: { wave: 'sine', notes: [660], glide: 1.3, length: 0.07, volume: 0.08, rest: 0.12 },
  cut: { wave: 'sawtooth', notes: [320], glide: 0.2, length: 0.45, volume: 0.14, rest: 1 },
  heal: { wave: 'sine', notes: [392, 523], glide: 1, length: 0.35, volume: 0.2, rest: 1 },
  drop: { wave: 'triangle', notes: [440], glide: 0.35, length: 0.18, volume: 0.2, rest: 0.1 },
  right: { wave: 'triangle', notes: [523, 659, 784, 1047], glide: 1, length: 0.4, volume: 0.18, rest: 2 },
};
const NOTE_STEP = 0.11;
const ATTACK = 0.008;
/** An exponential ramp cannot reach zero. */
const SILENCE = 0.0001;

/** A few synthesised sounds. They are off until somebody switches them on at the wall, as browsers also require. */
export class Sounds {
  #context: AudioContext | null = $state.raw(null);
  readonly #playedAt = new Map<Sound, number>();

  get isOn(): boolean {
    return this.#context !== null;
  }

  toggle(): void {
    void this.#context?.close();
    this.#context = this.#context === null ? new AudioContext() : null;
    this.#playedAt.clear();
    // Lets the teacher set the volume.
    this.play('heal');
  }

  play(sound: Sound): void {
    const context = this.#context;
    const { wave, notes, glide, length, volume, rest } = RECIPES[sound];
    if (context === null || context.currentTime - (this.#playedAt.get(sound) ?? -Infinity) < rest) return;
    this.#playedAt.set(sound, context.currentTime);
    for (const [i, pitch] of notes.entries()) {
      const start = context.currentTime + i * NOTE_STEP;
      const [oscillator, envelope] = [context.createOscillator(), context.createGain()];
      oscillator.type = wave;
      oscillator.frequency
        .setValueAtTime(pitch, start)
        .exponentialRampToValueAtTime(pitch * glide, start + length);
      envelope.gain
        .setValueAtTime(SILENCE, start)
        .exponentialRampToValueAtTime(volume, start + ATTACK)
        .exponentialRampToValueAtTime(SILENCE, start + length);
      oscillator.connect(envelope).connect(context.destination);
      oscillator.start(start);
      oscillator.stop(start + length);
    }
  }
}

/** One for the page, so that the choice lasts from round to round. */
export const sounds = new Sounds();
