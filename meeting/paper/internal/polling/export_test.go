package polling

// HandwrittenNameHeight is exported for the external tests.
const HandwrittenNameHeight = handwrittenNameHeight
