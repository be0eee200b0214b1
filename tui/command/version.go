package command

import (
	"runtime/debug"
	"strings"

	"github.com/spf13/cobra"

	"thuky/meeting/lang"
)

// version is the release version. .ci/package sets it through the linker.
var version string

// versionCommand returns the command that prints the same line as --version.
func (p *program) versionCommand() *cobra.Command {
	return &cobra.Command{
		Use:     "version",
		Short:   p.translate(lang.Text{"Xem phiên bản", "Print the version"}),
		Example: "thuky version",
		Args:    argsBetween(0, 0),
		Run:     func(*cobra.Command, []string) { p.out.printLine("thuky " + p.versionString()) },
	}
}

// versionString returns the release version of thuky. In a build that is not a
// release, it returns the module version or the commit instead.
func (p *program) versionString() string {
	if version != "" {
		return version
	}
	info, ok := debug.ReadBuildInfo()
	if !ok {
		info = &debug.BuildInfo{}
	}
	return p.translate(describeBuild(info))
}

// describeBuild returns a version text for a build that is not a release. It is
// the Go module version, if there is one. Otherwise it is "(built from
// source)", with the commit if that is known.
func describeBuild(info *debug.BuildInfo) lang.Text {
	if v := info.Main.Version; v != "" && v != "(devel)" {
		return lang.Same(strings.TrimPrefix(v, "v"))
	}
	var commit, suffix string
	for _, s := range info.Settings {
		switch {
		case s.Key == "vcs.revision":
			commit = s.Value
		case s.Key == "vcs.modified" && s.Value == "true":
			suffix = "+dirty"
		}
	}
	if commit == "" {
		return lang.Text{"(dựng từ mã nguồn)", "(built from source)"}
	}
	return lang.Text{"(dựng từ mã nguồn, commit %.12s%s)", "(built from source, commit %.12s%s)"}.With(commit, suffix)
}
