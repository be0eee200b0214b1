// Package sandbox lets tests hide the parts of a computer that no standard
// environment variable redirects: its drives, the folders that Windows has
// registered for the user, and the system's language and keyboards.
//
// It uses an environment variable, so that it also covers the processes that a
// test starts. Package fixture sets the variable.
package sandbox

import "os"

// Variable names the environment variable that hides the computer. Any value
// but "" does so.
const Variable = "THUKY_TEST_SANDBOX"

// Active reports whether the computer is hidden.
func Active() bool { return os.Getenv(Variable) != "" }
