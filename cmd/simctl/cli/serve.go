//go:build !js

package cli

import (
	"context"
	"fmt"
	"net"
	"os/exec"
	"runtime"

	"github.com/spf13/cobra"

	"distsim/cmd/simctl/site"
)

func (a *app) serve() *cobra.Command {
	var own []string
	var port uint16
	var open bool
	cmd := &cobra.Command{
		Use:   "serve",
		Short: "Open the lessons and all scenarios in a browser",
		Long: `Serve what 'simctl site' writes, to this machine alone, until Ctrl-C. In the
browser you play the lessons, and change any run: drop a message, move a fault,
turn a knob. The browser keeps your progress for each port.

Exit codes: 2 bad usage or input, 130 interrupted.`,
		Example: `  simctl serve
  simctl serve --lesson mine.md --port 9000`,
		Args: maximumArgs(0),
		RunE: func(cmd *cobra.Command, _ []string) error {
			return a.serveSite(cmd.Context(), own, port, open && a.term.width > 0)
		},
	}
	cmd.Flags().StringArrayVar(&own, "lesson", nil, lessonFlag)
	cmd.Flags().Uint16Var(&port, "port", 8347, "listen on this `PORT`; 0: any free one")
	cmd.Flags().BoolVar(&open, "open", true, "start a browser, if this is a terminal")
	return cmd
}

func (a *app) serveSite(ctx context.Context, own []string, port uint16, open bool) error {
	listener, err := net.Listen("tcp", fmt.Sprintf("127.0.0.1:%d", port))
	if err != nil {
		return fmt.Errorf("%w; choose another with --port", err)
	}
	defer listener.Close()
	files, err := a.siteFiles(ctx, own)
	if err != nil {
		return err
	}
	address := fmt.Sprintf("http://%v/", listener.Addr())
	if _, err := fmt.Fprintf(prompt{a.out, a.out}, "%s has the lessons and scenarios; Ctrl-C stops it\n", address); err != nil {
		return err
	}
	if open {
		go openBrowser(address)
	}
	return site.Serve(ctx, listener, files)
}

// openBrowser may fail in silence: the address has been printed.
func openBrowser(address string) {
	cmd := exec.Command("xdg-open", address)
	switch runtime.GOOS {
	case "darwin":
		cmd = exec.Command("open", address)
	case "windows":
		cmd = exec.Command("rundll32", "url.dll,FileProtocolHandler", address)
	}
	_ = cmd.Run()
}
