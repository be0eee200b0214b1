package locale

import (
	"context"
	"os/exec"
	"sync"
	"time"
)

// signs are the languages, the region with its formats, and the keyboards, as the system's own tool prints them. What it
// does not tell within a second is no sign.
func signs() []string {
	ctx, stop := context.WithTimeout(context.Background(), time.Second)
	defer stop()
	settings := [][2]string{
		{"-g", "AppleLanguages"}, {"-g", "AppleLocale"}, {"com.apple.HIToolbox", "AppleEnabledInputSources"},
	}
	all := make([]string, len(settings))
	var asked sync.WaitGroup
	for i, s := range settings {
		asked.Go(func() {
			said, _ := exec.CommandContext(ctx, "/usr/bin/defaults", "read", s[0], s[1]).Output()
			all[i] = string(said)
		})
	}
	asked.Wait()
	return all
}
