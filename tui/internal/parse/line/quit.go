package line

// IsQuitAttempt reports whether typed is the letter that quits other terminal programs.
func IsQuitAttempt(typed string) bool { return typed == "q" }
