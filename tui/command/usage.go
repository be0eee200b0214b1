package command

import (
	"errors"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"thuky/meeting/lang"
)

// errUsage is wrapped by every error about a wrong command line.
var errUsage = errors.New("wrong use")

// usageError returns an error that wraps errUsage. Its message is text,
// formatted with args, followed by a pointer to --help.
func usageError(text lang.Text, args ...any) error {
	return lang.Errorf(errUsage, lang.Text{"%s: xem “thuky --help”.", "%s: see “thuky --help”."}, text.With(args...))
}

// noTerminalError returns the usage error for a command that needs a terminal
// but runs without one.
func noTerminalError() error {
	return usageError(lang.Text{
		"“thuky” cần một cửa sổ dòng lệnh có bàn phím và màn hình, hãy chạy trong cửa sổ ấy hoặc gọi một lệnh con",
		"“thuky” needs a terminal with a keyboard and a screen, run it in one or give a command",
	})
}

// unknownValueError returns the usage error for a flag or environment variable
// whose value is not among known.
func unknownValueError(name, value string, known []string) error {
	return usageError(lang.Text{"%s không có giá trị “%s”, hãy chọn %s", "%s has no value “%s”, choose %s"},
		name, value, strings.Join(known, ", "))
}

// argsBetween returns a validator that accepts from minArgs to maxArgs
// positional arguments.
func argsBetween(minArgs, maxArgs int) cobra.PositionalArgs {
	return func(c *cobra.Command, args []string) error {
		switch {
		case len(args) < minArgs:
			return usageError(lang.Text{
				"Lệnh còn thiếu tham số, hãy viết “%s”", "The command lacks an argument, write “%s”",
			}, usageLine(c))
		case len(args) > maxArgs && !c.HasParent():
			return unknownCommandError(c, args[maxArgs])
		case len(args) > maxArgs:
			return usageError(lang.Text{
				"Lệnh thừa tham số “%s”, hãy viết “%s”", "The command takes no argument “%s”, write “%s”",
			}, args[maxArgs], usageLine(c))
		}
		return nil
	}
}

// usageLine returns the synopsis of the subcommand c, such as "thuky backup
// FILE".
func usageLine(c *cobra.Command) string { return c.Parent().CommandPath() + " " + c.Use }

// unknownCommandError returns the usage error for an unknown command. It
// suggests a similar command if there is one.
func unknownCommandError(root *cobra.Command, name string) error {
	if suggestions := root.SuggestionsFor(name); len(suggestions) > 0 {
		return usageError(lang.Text{
			"Không có lệnh “%s”, có phải là “%s” không", "There is no command “%s”, do you mean “%s”",
		}, name, suggestions[0])
	}
	return usageError(lang.Text{"Không có lệnh “%s”", "There is no command “%s”"}, name)
}

// translateFlagError turns an error from the flag parser into a usage error in
// both languages.
func translateFlagError(c *cobra.Command, err error) error {
	var invalid *pflag.InvalidValueError
	var missing *pflag.ValueRequiredError
	var unknown *pflag.NotExistError
	switch {
	case errors.As(err, &invalid):
		return usageError(lang.Text{"Có tùy chọn không nhận giá trị “%s”", "A flag does not take the value “%s”"},
			invalid.GetValue())
	case errors.As(err, &missing):
		return usageError(lang.Text{"Sau --%s còn thiếu giá trị", "A value is missing after --%s"},
			missing.GetFlag().Name)
	case errors.As(err, &unknown):
		dashes := "--"
		if unknown.GetSpecifiedShortnames() != "" {
			dashes = "-"
		}
		return usageError(lang.Text{"“%s” không có tùy chọn %s", "“%s” has no flag %s"}, c.CommandPath(),
			dashes+unknown.GetSpecifiedName())
	}
	return usageError(lang.Text{"Có tùy chọn viết sai", "A flag is misspelt"})
}
