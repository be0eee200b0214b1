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
// formatted with args. Run follows it with a pointer to the command's help.
func usageError(text lang.Text, args ...any) error { return lang.Errorf(errUsage, text, args...) }

// helpHint returns the sentence that points to the help of c.
func helpHint(c *cobra.Command) lang.Text {
	if c.Name() == "help" { // the user wants the list of commands
		c = c.Root()
	}
	return lang.Text{"Xem “%s --help”.", "See “%s --help”."}.With(c.CommandPath())
}

// noTerminalError returns the usage error for a command that needs a terminal
// but runs without one.
func noTerminalError() error {
	return usageError(lang.Text{
		"Lệnh này cần cửa sổ dòng lệnh. Hãy chạy lệnh mà không chuyển hướng đầu vào, đầu ra.",
		"This command needs a terminal. Run it without redirecting its input or output.",
	})
}

// unknownValueError returns the usage error for a flag or environment variable
// whose value is not among known.
func unknownValueError(name, value string, known []string) error {
	return usageError(lang.Text{
		"Giá trị “%s” của %s không hợp lệ. Hãy chọn một trong: %s.", "Invalid value “%s” for %s. Use one of: %s.",
	}, value, name, strings.Join(known, ", "))
}

// argsBetween returns a validator that accepts from minArgs to maxArgs
// positional arguments.
func argsBetween(minArgs, maxArgs int) cobra.PositionalArgs {
	return func(c *cobra.Command, args []string) error {
		switch {
		case len(args) < minArgs:
			missing := strings.Fields(c.Use)[1+len(args)]
			return usageError(lang.Text{"Thiếu %s. Cách dùng: “%s”.", "Missing %s. Usage: “%s”."}, missing,
				usageLine(c))
		case len(args) > maxArgs && !c.HasParent():
			return unknownCommandError(c, args[maxArgs])
		case len(args) > maxArgs:
			return usageError(lang.Text{
				"Thừa tham số “%s”. Cách dùng: “%s”.", "Unexpected argument “%s”. Usage: “%s”.",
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
			"Không có lệnh “%s”. Có phải là “%s” không?", "Unknown command “%s”. Did you mean “%s”?",
		}, name, suggestions[0])
	}
	return usageError(lang.Text{"Không có lệnh “%s”.", "Unknown command “%s”."}, name)
}

// translateFlagError turns an error from the flag parser into a usage error in
// both languages.
func translateFlagError(_ *cobra.Command, err error) error {
	var invalid *pflag.InvalidValueError
	var missing *pflag.ValueRequiredError
	var unknown *pflag.NotExistError
	switch {
	case errors.As(err, &invalid):
		return usageError(lang.Text{"Giá trị “%s” của --%s không hợp lệ.", "Invalid value “%s” for --%s."},
			invalid.GetValue(), invalid.GetFlag().Name)
	case errors.As(err, &missing):
		return usageError(lang.Text{"Thiếu giá trị của --%s.", "Missing value for --%s."}, missing.GetFlag().Name)
	case errors.As(err, &unknown):
		dashes := "--"
		if unknown.GetSpecifiedShortnames() != "" {
			dashes = "-"
		}
		return usageError(lang.Text{"Không có tùy chọn %s.", "Unknown flag %s."}, dashes+unknown.GetSpecifiedName())
	}
	return usageError(lang.Text{"Có tùy chọn viết sai cú pháp.", "Invalid flag syntax."})
}
