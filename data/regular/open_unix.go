//go:build unix

package regular

import "syscall"

// nonBlockingFlag stops open from waiting for a writer on a named pipe.
const nonBlockingFlag = syscall.O_NONBLOCK
