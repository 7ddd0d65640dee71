/** What a test says if it finds other words than its file has. */
export const howToAccept = 'If the new words are right, run "npm run accept", and read the diff';
