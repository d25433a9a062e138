export const text = 'the same words, over and over, so that they can be made smaller: the same words, over and over, so that they can be made smaller';
