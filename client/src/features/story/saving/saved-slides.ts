/** `image` is a data URL. `text`: what the picture shows of the page's text. */
export type SlidePicture = {
  readonly image: string;
  readonly width: number;
  readonly height: number;
  readonly text: string;
};

/** `picture` is null if the page could not be drawn. `isRepeated`: the file has it further up. */
export type SavedSlide = {
  readonly number: number;
  readonly picture: SlidePicture | null;
  readonly isRepeated: boolean;
};

/** The teacher's slides in a file, by the ID of their entry in the class's sequence. */
export type SavedSlides = ReadonlyMap<number, readonly SavedSlide[]>;
