package locale

import (
	"context"
	"os/exec"
	"sync"
	"time"

	"thuky/data/internal/sandbox"
)

// systemSettings returns the languages, the region and the keyboards, as the
// defaults command prints them. A setting is empty if it cannot be read within
// a second.
func systemSettings() []string {
	if sandbox.Active() {
		return nil
	}

	ctx, stop := context.WithTimeout(context.Background(), time.Second)
	defer stop()
	settings := [][2]string{
		{"-g", "AppleLanguages"}, {"-g", "AppleLocale"}, {"com.apple.HIToolbox", "AppleEnabledInputSources"},
	}
	values := make([]string, len(settings))
	var wg sync.WaitGroup
	for i, s := range settings {
		wg.Go(func() {
			output, _ := exec.CommandContext(ctx, "/usr/bin/defaults", "read", s[0], s[1]).Output()
			values[i] = string(output)
		})
	}
	wg.Wait()
	return values
}

// displayLanguage returns "", because the environment names the locale here.
func displayLanguage() string { return "" }
