package regular

// nonBlockingFlag is zero, because opening a pipe does not block on Windows.
const nonBlockingFlag = 0
