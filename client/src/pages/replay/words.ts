export const replayWords = {
  dropText: 'Drop a recording file here, or choose one. It opens in this browser and is not uploaded.',
  choose: 'Choose a file',
} as const;
