package lesson

import (
	"errors"
	"fmt"
	"io/fs"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
)

// largestImage is in bytes.
const largestImage = 8 << 20

var imageTypes = []string{".png", ".jpg", ".jpeg", ".gif", ".svg", ".webp"}

// Image is a picture that a lesson shows with ![words](address).
type Image struct {
	Address   string // as the lesson has it
	Extension string // such as .png, in lower case
	Data      []byte
}

// ReadImages fills Images from the folder of the lesson's file. An image on another host is not read,
// and stays a link. Errors name file and line.
func (l *Lesson) ReadImages() error {
	l.Images = nil
	for _, address := range l.imageAddresses() {
		image, err := readImage(filepath.Dir(l.File), address)
		if err != nil {
			before, _, _ := strings.Cut(l.Source, "]("+address+")")
			return l.at(strings.Count(before, "\n")+1, fmt.Errorf("image %s: %w", address, err))
		}
		l.Images = append(l.Images, image)
	}
	return nil
}

// imageAddresses lists the local images of the texts, the questions and their explanations, each once.
func (l *Lesson) imageAddresses() []string {
	var all []string
	for _, item := range l.Items() {
		switch x := item.(type) {
		case Text:
			all = appendImages(all, string(x))
		case *Question:
			all = appendImages(all, x.Text)
			for _, c := range x.Choices {
				all = appendImages(all, c.Why)
			}
		}
	}
	return all
}

func appendImages(all []string, text string) []string {
	for _, m := range inline.FindAllStringSubmatch(text, -1) {
		address, emphasized := m[4], strings.Join(m[5:], "")
		remote := strings.Contains(address, ":") || strings.HasPrefix(address, "//")
		if strings.HasPrefix(m[0], "!") && !remote && !slices.Contains(all, address) {
			all = append(all, address)
		}
		all = appendImages(all, emphasized)
	}
	return all
}

// readImage stays within a folder, because a site publishes what it reads.
func readImage(folder, address string) (Image, error) {
	name, err := url.PathUnescape(address)
	if err != nil {
		name = address // the percent sign is part of the name
	}
	image := Image{Address: address, Extension: strings.ToLower(filepath.Ext(name))}
	if !slices.Contains(imageTypes, image.Extension) {
		return image, fmt.Errorf("unknown type; use one of %s", strings.Join(imageTypes, ", "))
	}
	root, err := os.OpenRoot(folder)
	if err != nil {
		return image, err
	}
	defer root.Close()
	info, err := root.Stat(name)
	switch {
	case errors.Is(err, fs.ErrNotExist):
		return image, fmt.Errorf("there is no file %s; the address is relative to the lesson", filepath.Join(folder, name))
	case err != nil || !info.Mode().IsRegular():
		return image, errors.New("not a file in the lesson's folder or below it; copy the image there")
	case info.Size() > largestImage:
		return image, fmt.Errorf("larger than %d MiB; scale it down", largestImage>>20)
	}
	image.Data, err = root.ReadFile(name)
	return image, err
}
